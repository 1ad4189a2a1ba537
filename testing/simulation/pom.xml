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
  <artifactId>ozone-simulation</artifactId>
  <name>Ozone: simulation</name>
  <description>Virtual time, a network that loses messages, and a Raft group on one thread, for tests.</description>

  <dependencies>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-raft</artifactId></dependency>
  </dependencies>
</project>
