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
  <artifactId>ozone-cluster-simulation</artifactId>
  <name>Ozone: cluster simulation</name>
  <description>The unchanged daemons and clients of a whole cluster, under a seeded scheduler and with faults.</description>

  <properties>
    <bytebuddy.version>1.18.18</bytebuddy.version>
    <!-- A replay needs equal identity hash codes, and the same pools and spinning on every machine. -->
    <replay.jvm.args>-XX:+UnlockExperimentalVMOptions -XX:hashCode=2 -XX:ActiveProcessorCount=1</replay.jvm.args>
    <!-- Each turn runs other code on other data, so huge pages pay. -->
    <memory.jvm.args>-Xmx2g -Xmn512m -XX:MaxDirectMemorySize=4g -XX:+UseSerialGC ${huge.pages}</memory.jvm.args>
    <!-- The optimizing compiler shares the core, and takes much less of it when it inlines as little as in a daemon. -->
    <inlining.jvm.args>-XX:MaxInlineLevel=6 -XX:FreqInlineSize=100 -XX:InlineSmallCode=800</inlining.jvm.args>
    <!-- Code that one seed does not need is needed by a later one, so it stays compiled. -->
    <code.jvm.args>-XX:ReservedCodeCacheSize=768m -XX:-MethodFlushing</code.jvm.args>
    <!-- For a profiler, a coverage agent or a lower priority. -->
    <simulation.jvm.args/>
  </properties>

  <dependencies>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-om</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-scm</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-datanode</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-backup</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm-commons</artifactId><version>${asm.version}</version><scope>test</scope></dependency>
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy-agent</artifactId><version>${bytebuddy.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>${test.compiler} ${inlining.jvm.args} ${code.jvm.args} ${replay.jvm.args} ${simulation.jvm.args} -Djdk.attach.allowAttachSelf=true ${memory.jvm.args} -XX:-PrintWarnings</argLine>
          <environmentVariables>
            <!-- Only one thread runs, and daemons restart all the time: one arena, which keeps its pages, large caches, and reused stacks. -->
            <GLIBC_TUNABLES>glibc.malloc.arena_max=1:glibc.malloc.mxfast=0:glibc.malloc.tcache_count=200:glibc.malloc.hugetlb=1:glibc.malloc.trim_threshold=1073741824:glibc.malloc.mmap_threshold=33554432:glibc.pthread.stack_cache_size=1073741824</GLIBC_TUNABLES>
          </environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
