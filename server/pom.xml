<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ozone</groupId>
    <artifactId>ozone</artifactId>
    <version>0.4.0-SNAPSHOT</version>
  </parent>
  <artifactId>ozone-server</artifactId>
  <name>Ozone: server</name>
  <description>What every daemon shares: gRPC boot, HTTP console, metrics, periodic tasks.</description>

  <dependencies>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-common</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-otlp</artifactId>
      <!-- It sends with the gRPC that is here anyway. -->
      <exclusions><exclusion><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-okhttp</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-grpc-managed-channel</artifactId><scope>runtime</scope></dependency>
    <!-- Only for the package s3, which most daemons don't use. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><optional>true</optional>
      <exclusions><exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId><optional>true</optional></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-common</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <!-- The templates of JavaScript look like Maven's properties. -->
      <resource><directory>src/main/resources</directory><excludes><exclude>**/*.properties</exclude></excludes></resource>
      <resource><directory>src/main/resources</directory><includes><include>**/*.properties</include></includes><filtering>true</filtering></resource>
    </resources>
  </build>
</project>
