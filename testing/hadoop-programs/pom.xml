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
  <artifactId>ozone-filesystem-programs</artifactId>
  <name>Ozone: programs on its file systems</name>
  <description>Programs of Hadoop and Spark, unchanged, on ofs:// and o3fs:// of a cluster of processes.</description>

  <properties>
    <!-- What the programs need is fetched only when the tests run. -->
    <skipITs>true</skipITs>
    <programs>${project.build.directory}/programs</programs>
  </properties>

  <dependencies>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-harness</artifactId><scope>test</scope></dependency>
    <!-- Built before this module. The tests' JVM must not see the jar: the programs do. -->
    <dependency>
      <groupId>io.ozone</groupId><artifactId>ozone-filesystem-hadoop3</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-common</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <configuration><java><includes><include>src/**/*.java</include></includes></java></configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>filesystem</id>
            <phase>pre-integration-test</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${skipITs}</skip>
              <artifactItems>
                <artifactItem>
                  <groupId>io.ozone</groupId>
                  <artifactId>ozone-filesystem-hadoop3</artifactId>
                  <version>${project.version}</version>
                  <destFileName>ozone-filesystem-hadoop3.jar</destFileName>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${programs}</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <programs.maven>${maven.home}/bin/mvn</programs.maven>
            <programs.repository>${settings.localRepository}</programs.repository>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>full</id>
      <properties><skipITs>${skipTests}</skipITs></properties>
    </profile>
    <profile>
      <id>soak</id>
      <properties><skipITs>${skipTests}</skipITs></properties>
    </profile>
  </profiles>
</project>
