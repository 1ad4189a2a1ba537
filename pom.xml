<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.ozone</groupId>
  <artifactId>ozone</artifactId>
  <version>0.4.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Ozone</name>
  <description>A distributed object store.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <!-- Arrows of the module graph point downward only; see ARCHITECTURE.md, "Modules". -->
  <modules>
    <module>common</module>
    <module>access</module>
    <module>kv</module>
    <module>raft</module>
    <module>server</module>
    <module>client</module>
    <module>om</module>
    <module>scm</module>
    <module>datanode</module>
    <module>s3gateway</module>
    <module>recon</module>
    <module>backup</module>
    <module>cli</module>
    <module>cluster</module>
    <module>hadoop/filesystem</module>
    <module>hadoop/java8</module>
    <module>hadoop/filesystem-hadoop3</module>
    <module>testing/simulation</module>
    <module>testing/cluster-simulation</module>
    <module>testing/harness</module>
    <module>testing/hadoop-contract</module>
    <module>testing/benchmarks</module>
    <module>dist</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- For the modules that run in users' programs and in Hadoop clusters, whose Java we don't choose. -->
    <library.release>17</library.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Reproducible build: the same commit gives the same jars. -->
    <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>

    <!-- The one version table. -->
    <ratis.version>3.3.1</ratis.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <grpc.version>1.86.0</grpc.version>
    <protobuf.version>4.37.1</protobuf.version>
    <guava.version>33.8.0-jre</guava.version>
    <jspecify.version>1.0.1</jspecify.version>
    <jetty.version>12.1.16</jetty.version>
    <jackson.version>3.3.1</jackson.version>
    <picocli.version>4.7.7</picocli.version>
    <micrometer.version>1.18.1</micrometer.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <snakeyaml.version>3.2</snakeyaml.version>
    <roaringbitmap.version>2.0.0</roaringbitmap.version>
    <caffeine.version>3.3.1</caffeine.version>
    <hash4j.version>0.32.0</hash4j.version>
    <nimbus.version>10.11.1</nimbus.version>
    <bucket4j.version>8.24.0</bucket4j.version>
    <jna.version>5.19.1</jna.version>
    <asm.version>9.11.1</asm.version>
    <!-- The last line of Hadoop that runs on Java 8 and 11, as our file systems do. -->
    <hadoop.version>3.4.3</hadoop.version>
    <commons.lang.version>3.22.0</commons.lang.version>
    <commons.io.version>2.22.0</commons.io.version>
    <commons.codec.version>1.23.0</commons.codec.version>
    <commons.cli.version>1.11.0</commons.cli.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <progressbar.version>0.10.2</progressbar.version>
    <opentelemetry.version>1.68.0</opentelemetry.version>
    <commons.compress.version>1.28.0</commons.compress.version>
    <opentelemetry.proto.version>1.11.0-alpha</opentelemetry.proto.version>
    <d3.version>7.9.2</d3.version>
    <selenium.version>4.55.0</selenium.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <jqwik.version>1.10.1</jqwik.version>
    <archunit.version>1.5.1</archunit.version>
    <awssdk.version>2.60.2</awssdk.version>
    <jmh.version>1.37</jmh.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir.version>2.103.0</palantir.version>

    <!-- The quick tier: unit tests unless they are tagged slow, and the integration tests that are tagged smoke. -->
    <test.groups/>
    <it.groups>smoke</it.groups>
    <test.excluded.groups>slow,soak</test.excluded.groups>
    <!-- The counterpart of -DskipITs. -->
    <skipTests>false</skipTests>
    <skipUnitTests>${skipTests}</skipUnitTests>
    <!-- The formatter and Error Prone take longer than compiling, so only -Pfull runs them. "-g" changes nothing. -->
    <skipFormatCheck>true</skipFormatCheck>
    <errorprone>-g</errorprone>
    <!-- Most tests end before the optimizing compiler pays for its time. The soak uses it. -->
    <test.compiler>-XX:TieredStopAtLevel=1</test.compiler>
    <!-- Not for benchmarks, because daemons lack them. Only Linux has this option, and it may be switched off there. -->
    <huge.pages>-XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off</huge.pages>
    <!-- Without that compiler the cache for machine code would have 48 MB, which is little for a whole cluster.
         Tests that run side by side block threads of the common pool. -->
    <shared.jvm.args>${test.compiler} -XX:ReservedCodeCacheSize=240m -XX:MetaspaceSize=256m -Djava.util.concurrent.ForkJoinPool.common.parallelism=8 "-Djava.io.tmpdir=${java.io.tmpdir}"</shared.jvm.args>
    <!-- Without that compiler, G1's barriers also cost more than its short pauses gain. -->
    <test.jvm.args>${shared.jvm.args} ${huge.pages} -XX:+UseParallelGC -Xmn256m -Xmx1536m -XX:+HeapDumpOnOutOfMemoryError -XX:HeapDumpPath=target</test.jvm.args>
    <!-- Complete clusters and their load generators share this heap. The compiler inlines as little as in a daemon. -->
    <cluster.jvm.args>${shared.jvm.args} -Xmx2g -XX:+ExitOnOutOfMemoryError -XX:MaxInlineLevel=6 -XX:FreqInlineSize=100 -XX:InlineSmallCode=800</cluster.jvm.args>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-bom</artifactId><version>${protobuf.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-bom</artifactId><version>${jetty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>bom</artifactId><version>${awssdk.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-bom</artifactId><version>${opentelemetry.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-bom</artifactId><version>${micrometer.version}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>io.ozone</groupId><artifactId>ozone-common</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-common</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-access</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-kv</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-simulation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-filesystem</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-filesystem-hadoop3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-scm</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-om</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-om</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-scm</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-recon</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-backup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-datanode</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-s3gateway</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-s3gateway</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.ozone</groupId><artifactId>ozone-harness</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-api</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <!-- gRPC asks for the flavour for Android. -->
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>${guava.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents</groupId><artifactId>httpcore</artifactId><version>4.4.16</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>2.50.0</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version></dependency>
      <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId><version>${hash4j.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus.version}</version></dependency>
      <dependency><groupId>com.bucket4j</groupId><artifactId>bucket4j_jdk17-core</artifactId><version>${bucket4j.version}</version></dependency>
      <dependency><groupId>org.roaringbitmap</groupId><artifactId>RoaringBitmap</artifactId><version>${roaringbitmap.version}</version></dependency>
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>${jna.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>me.tongfei</groupId><artifactId>progressbar</artifactId><version>${progressbar.version}</version></dependency>
      <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-api</artifactId><version>${hadoop.version}</version></dependency>
      <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-runtime</artifactId><version>${hadoop.version}</version></dependency>
      <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-common</artifactId><version>${hadoop.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-distcp</artifactId><version>${hadoop.version}</version></dependency>
      <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-distcp</artifactId><version>${hadoop.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>${commons.lang.version}</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${commons.io.version}</version></dependency>
      <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId><version>${commons.codec.version}</version></dependency>
      <dependency><groupId>commons-cli</groupId><artifactId>commons-cli</artifactId><version>${commons.cli.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial,-options,-try,-fallthrough,-this-escape</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>${test.jvm.args}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <!-- For WaitDefaults. -->
            <properties><configurationParameters>junit.jupiter.extensions.autodetection.enabled=true</configurationParameters></properties>
            <includes>
              <include>**/*Test.java</include>
              <include>**/*Simulation.java</include>
            </includes>
            <skipTests>${skipUnitTests}</skipTests>
            <groups>${test.groups}</groups>
            <excludedGroups>${test.excluded.groups}</excludedGroups>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>${test.jvm.args}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <!-- For WaitDefaults. -->
            <properties><configurationParameters>junit.jupiter.extensions.autodetection.enabled=true</configurationParameters></properties>
            <groups>${it.groups}</groups>
            <excludedGroups>${test.excluded.groups}</excludedGroups>
          </configuration>
          <executions>
            <execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.14</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <palantirJavaFormat><version>${palantir.version}</version></palantirJavaFormat>
              <trimTrailingWhitespace/>
              <endWithNewline/>
            </java>
          </configuration>
          <executions>
            <execution><phase>process-sources</phase><goals><goal>check</goal></goals><configuration><skip>${skipFormatCheck}</skip></configuration></execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- `-Dfast` leaves these checks out, also with -Pfull, for a quick inner loop. -->
      <id>checks</id>
      <activation><property><name>!fast</name></property></activation>
      <build>
        <plugins>
          <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId></plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <version>3.8.0</version>
            <executions>
              <execution>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <requireJavaVersion><version>25</version></requireJavaVersion>
                    <requireMavenVersion><version>3.10</version></requireMavenVersion>
                    <banDuplicatePomDependencyVersions/>
                    <dependencyConvergence/>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>${errorprone}</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- These modules have only tests. One needs classes of another module's tests. -->
      <id>tests</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <modules>
        <module>testing/integration</module>
        <module>testing/hadoop-programs</module>
      </modules>
    </profile>
    <profile>
      <!-- Both tiers. -->
      <id>full</id>
      <properties>
        <errorprone>-Xplugin:ErrorProne ${errorprone.warnings} -Xep:StringConcatToTextBlock:OFF -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-.*</errorprone>
        <errorprone.warnings/>
        <skipFormatCheck>false</skipFormatCheck>
        <it.groups/>
        <test.excluded.groups>soak</test.excluded.groups>
      </properties>
    </profile>
    <profile>
      <!-- Long runs: many seeds, big files, many kills. -->
      <id>soak</id>
      <properties>
        <test.compiler/>
        <test.groups>soak</test.groups>
        <it.groups>soak</it.groups>
        <test.excluded.groups/>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-failsafe-plugin</artifactId>
              <configuration>
                <!-- At their own sizes, which testing/run uses, these tests would take most of a day. The soak shows
                     that each benchmark still works, and its figures mean little. -D overrides a value. -->
                <systemPropertyVariables>
                  <proof.duration>10m</proof.duration>
                  <figures.containers>50</figures.containers>
                  <figures.idle>5</figures.idle>
                  <figures.keys>1000000</figures.keys>
                  <figures.kills>2</figures.kills>
                  <figures.rounds>1</figures.rounds>
                  <figures.rows>200000</figures.rows>
                  <figures.seconds>4</figures.seconds>
                  <figures.warmup>5</figures.warmup>
                  <figures.warmup.seconds>10</figures.warmup.seconds>
                  <syncs.long>10000</syncs.long>
                  <syncs.round>2400</syncs.round>
                  <syncs.warmup>6000</syncs.warmup>
                </systemPropertyVariables>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!-- Jars of sources and Javadoc, for dist/release. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <!-- The packages that programs use. -->
              <sourceFileIncludes>
                <include>io/ozone/client/*.java</include>
                <include>io/ozone/cluster/*.java</include>
                <include>io/ozone/common/**/*.java</include>
                <include>io/ozone/filesystem/*.java</include>
              </sourceFileIncludes>
              <doclint>none</doclint>
              <quiet>true</quiet>
              <detectOfflineLinks>false</detectOfflineLinks>
              <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
            </configuration>
            <executions><execution><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
