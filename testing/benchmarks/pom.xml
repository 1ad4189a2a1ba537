<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ozone</groupId>
    <artifactId>ozone</artifactId>
    <version>0.4.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ozone-benchmarks</artifactId>
  <name>Ozone: benchmarks</name>
  <description>JMH benchmarks and end-to-end load.</description>

  <dependencies>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-cluster</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-harness</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-s3gateway</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-filesystem</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-runtime</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration><argLine>${cluster.jvm.args}</argLine></configuration>
      </plugin>
    </plugins>
  </build>
</project>
