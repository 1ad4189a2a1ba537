<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ozone</groupId>
    <artifactId>ozone</artifactId>
    <version>0.4.0-SNAPSHOT</version>
  </parent>
  <artifactId>ozone-cluster</artifactId>
  <name>Ozone: cluster</name>
  <description>Daemon launcher, ozone local and the embedded cluster.</description>

  <dependencies>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-om</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-scm</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-datanode</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-s3gateway</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-recon</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-backup</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-cli</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-common</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
