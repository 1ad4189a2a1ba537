<?xml version="1.0" encoding="UTF-8"?>
<!-- A user's project, for check-repository. Each artifact has a module, so that it must bring all that it needs. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>project</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <modules>
    <module>client</module>
    <module>cluster</module>
    <module>hadoop</module>
  </modules>
  <properties>
    <maven.compiler.source>17</maven.compiler.source>
    <maven.compiler.target>17</maven.compiler.target>
  </properties>
  <repositories>
    <repository><id>ozone</id><url>${ozone.repository}</url></repository>
  </repositories>
</project>
