<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ozone</groupId>
    <artifactId>ozone</artifactId>
    <version>0.4.0-SNAPSHOT</version>
  </parent>
  <artifactId>ozone-backup</artifactId>
  <name>Ozone: backup</name>
  <description>Backups of OM and SCM, their restore, and the check of blocks.</description>

  <dependencies>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-om</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-scm</artifactId></dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId>
      <exclusions><exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></dependency>
  </dependencies>
</project>
