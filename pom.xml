<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>hearsay</groupId>
  <artifactId>hearsay</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Hearsay</name>
  <description>A Redis made of actors, to run for real and to break on purpose.</description>
  <licenses><license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0</url></license></licenses>

  <!-- In the order of their dependencies: no module knows one below it. -->
  <modules>
    <module>gossip</module>
    <module>node/lua</module>
    <module>node</module>
    <!-- No module waits for it: it takes the processor that the tests of client and sentinel leave. -->
    <module>simulations/errorprone</module>
    <module>client</module>
    <module>sentinel</module>
    <module>simulations/helpers</module>
    <module>simulations/testkit</module>
    <module>simulations/testkit/nodes</module>
    <module>simulations/testkit/jar</module>
    <module>simulations/simulator</module>
    <module>simulations/launcher</module>
    <module>simulations/lab</module>
    <module>simulations/install</module>
  </modules>

  <properties>
    <maven.compiler.release>21</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- 2.8.5 is the newest Akka that is both open source (Apache-2.0 since 2026-09-20) and on Maven Central. -->
    <akka.version>2.8.5</akka.version>
    <!-- 4.2.18 is the newest whose native epoll classifiers are on Maven Central. -->
    <netty.version>4.2.18.Final</netty.version>
    <logback.version>1.5.18</logback.version>
    <slf4j.version>2.0.17</slf4j.version>
    <asm.version>9.11.1</asm.version>
    <jspecify.version>1.0.1</jspecify.version>
    <picocli.version>4.7.7</picocli.version>
    <progressbar.version>0.10.2</progressbar.version>
    <xchart.version>4.0.3</xchart.version>
    <jackson.version>2.22.4</jackson.version>
    <uplot.version>1.6.30</uplot.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.6</assertj.version>
    <archunit.version>1.5.0</archunit.version>
    <jedis.version>6.2.0</jedis.version>
    <redisson.version>4.8.0</redisson.version>
    <bucket4j.version>8.15.0</bucket4j.version>
    <shedlock.version>6.10.0</shedlock.version>
    <spring-session.version>3.5.7</spring-session.version>
    <spring-integration.version>6.5.3</spring-integration.version>
    <selenium.version>4.54.0</selenium.version>
    <lettuce.version>6.8.1.RELEASE</lettuce.version>
    <spring-data-redis.version>3.5.5</spring-data-redis.version>
    <spring.version>6.2.12</spring.version>
    <spring-boot-3.version>3.5.16</spring-boot-3.version>
    <spring-boot-4.version>4.2.0</spring-boot-4.version>
    <errorprone.version>2.45.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <skipTests>false</skipTests>
    <test.jvms>2</test.jvms>
    <!-- What every JVM of ours is started with, in tests too: Netty's native transport and its buffers. -->
    <jvm.arguments>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</jvm.arguments>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>hearsay</groupId><artifactId>gossip</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hearsay</groupId><artifactId>lua</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hearsay</groupId><artifactId>node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hearsay</groupId><artifactId>client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hearsay</groupId><artifactId>sentinel</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hearsay</groupId><artifactId>test-helpers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hearsay</groupId><artifactId>testkit-classes</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hearsay</groupId><artifactId>simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hearsay</groupId><artifactId>launcher</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hearsay</groupId><artifactId>lab</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hearsay</groupId><artifactId>testkit-nodes</artifactId><version>${project.version}</version></dependency>
      <!-- The actors themselves. -->
      <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-actor-typed_2.13</artifactId><version>${akka.version}</version></dependency>
      <!-- Launching, discovery and observation of the JVMs, and the remoting under the cluster bus. -->
      <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-cluster-typed_2.13</artifactId><version>${akka.version}</version>
        <!-- 10 MB for distributed data that survives restarts, which nobody here keeps. -->
        <exclusions><exclusion><groupId>org.lmdbjava</groupId><artifactId>lmdbjava</artifactId></exclusion></exclusions>
      </dependency>
      <!-- Durable state for nodes.conf: what must be on disk before it is said. -->
      <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-persistence-typed_2.13</artifactId><version>${akka.version}</version></dependency>
      <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-actor-testkit-typed_2.13</artifactId><version>${akka.version}</version></dependency>
      <!-- One version of all of Netty, also where a test's client asks for an older one. -->
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <!-- TCP: event loops, pooled buffers, epoll. -->
      <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId><version>${netty.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId><version>${netty.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><version>${netty.version}</version><classifier>linux-x86_64</classifier></dependency>
      <!-- Hot Lua functions as classes of the JVM; the JDK's own writer of classes is not there before 24. -->
      <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId><version>${asm.version}</version></dependency>
      <!-- Logging, with Redis' own line format. -->
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <!-- Command lines with help that is worth reading. -->
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <!-- A bar with rate and time left for whoever waits for thousands of seeds. -->
      <dependency><groupId>me.tongfei</groupId><artifactId>progressbar</artifactId><version>${progressbar.version}</version></dependency>
      <!-- Distributions as pictures, drawn without a display; its PDF and GIF writers stay away. -->
      <dependency><groupId>org.knowm.xchart</groupId><artifactId>xchart</artifactId><version>${xchart.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <!-- Charts of the page that shows a run: small, without anything else, fast with a hundred thousand points. -->
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>${uplot.version}</version></dependency>
      <!-- JSON lines and trace files, written and read as a stream. -->
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
      <!-- Null-safety in the types, checked by NullAway. -->
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <!-- The rules of the house, as a test. -->
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <!-- A real browser, as a reader of the page uses it. -->
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version></dependency>
      <!-- The clients people use, unmodified, in our tests. -->
      <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>${jedis.version}</version></dependency>
      <dependency><groupId>io.lettuce</groupId><artifactId>lettuce-core</artifactId><version>${lettuce.version}</version></dependency>
      <dependency><groupId>org.springframework.data</groupId><artifactId>spring-data-redis</artifactId><version>${spring-data-redis.version}</version></dependency>
      <!-- Libraries that send scripts: locks, limits, sessions. -->
      <dependency><groupId>org.redisson</groupId><artifactId>redisson</artifactId><version>${redisson.version}</version></dependency>
      <dependency><groupId>com.bucket4j</groupId><artifactId>bucket4j_jdk17-lettuce</artifactId><version>${bucket4j.version}</version></dependency>
      <dependency><groupId>net.javacrumbs.shedlock</groupId><artifactId>shedlock-provider-redis-spring</artifactId><version>${shedlock.version}</version></dependency>
      <dependency><groupId>org.springframework.session</groupId><artifactId>spring-session-data-redis</artifactId><version>${spring-session.version}</version></dependency>
      <dependency><groupId>org.springframework.integration</groupId><artifactId>spring-integration-redis</artifactId><version>${spring-integration.version}</version></dependency>
      <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><version>${spring.version}</version></dependency>
      <dependency><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>${spring.version}</version></dependency>
      <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-autoconfigure</artifactId><version>${spring-boot-3.version}</version></dependency>
      <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-data-redis</artifactId><version>${spring-boot-4.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.4.2</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.4.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.4.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.6.1</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId><version>1.7.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.5.0</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- mvn may run on 17; compiling and testing use the newest JDK that is installed. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-toolchains-plugin</artifactId><version>3.2.0</version>
        <executions><execution><goals><goal>select-jdk-toolchain</goal></goals></execution></executions>
        <configuration><version>[21,)</version><comparator>version</comparator></configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.14.1</version>
        <configuration>
          <!-- It compiles in Maven's own JVM, where it is warm after the first module. Error Prone reads all sources at once: simulations/errorprone. -->
          <proc>none</proc>
          <compilerArgs>
            <!-- For a compiler of a newer JDK than Maven's, which is a process each time and ends before the best compiler pays. -->
            <arg>-J-XX:+UseSerialGC</arg>
            <arg>-J-XX:TieredStopAtLevel=1</arg>
            <arg>-Xlint:all,-processing,-serial,-options</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.6.1</version>
        <configuration>
          <!-- Most tests are over before the best compiler has done its work. -->
          <argLine>${jvm.arguments} --add-opens java.base/java.lang=ALL-UNNAMED -XX:+UseSerialGC -XX:TieredStopAtLevel=1</argLine>
          <!-- Tests wait for each other's nodes as much as for the processor. -->
          <forkCount>${test.jvms}</forkCount>
          <trimStackTrace>false</trimStackTrace>
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
          <!-- Libraries log in tests what they log in programs of ours. -->
          <systemPropertyVariables><logback.configurationFile>hearsay/node/log/libraries.xml</logback.configurationFile></systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- google-java-format reads the language level of the JDK that mvn itself runs on: 17 cannot parse level 21. -->
    <profile>
      <id>format</id>
      <activation><jdk>[21,)</jdk></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.11.0</version>
            <configuration>
              <java>
                <googleJavaFormat><version>2.0.0</version><style>AOSP</style></googleJavaFormat>
                <toggleOffOn/>
              </java>
            </configuration>
            <executions><execution><phase>verify</phase><goals><goal>check</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
