<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>hearsay</groupId>
    <artifactId>hearsay</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../..</relativePath>
  </parent>

  <artifactId>cli</artifactId>
  <description>The main class and the JVM options of the hearsay command, and the tests that need the whole product.</description>

  <properties>
    <it.jvms>3</it.jvms>
    <!-- This module waits for all others, so no other module's tests run beside it. -->
    <compute.jvms>2</compute.jvms>
  </properties>

  <dependencies>
    <dependency>
      <groupId>hearsay</groupId>
      <artifactId>claims</artifactId>
    </dependency>
    <dependency>
      <groupId>hearsay</groupId>
      <artifactId>review</artifactId>
    </dependency>
    <dependency>
      <groupId>hearsay</groupId>
      <artifactId>serve</artifactId>
    </dependency>
    <dependency>
      <groupId>hearsay</groupId>
      <artifactId>explain</artifactId>
    </dependency>
    <dependency>
      <groupId>hearsay</groupId>
      <artifactId>search</artifactId>
    </dependency>
    <dependency>
      <groupId>hearsay</groupId>
      <artifactId>clients</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>simulations</finalName>
    <plugins>
      <!-- target/ receives everything that the command needs: simulations.jar and lib/ (listed in the jar's
           manifest). -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <mainClass>hearsay.simulations.Launcher</mainClass>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>picocli-sources</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>info.picocli</groupId>
                  <artifactId>picocli</artifactId>
                  <version>${picocli.version}</version>
                  <classifier>sources</classifier>
                  <includes>picocli/CommandLine.java</includes>
                  <outputDirectory>${project.build.directory}/picocli</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- picocli is published as Java 5 class files, which an AOT cache cannot hold, so every command would load and
           verify 170 of them. simulations.jar comes first on the class path, and has them compiled for Java 25. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>picocli</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.build.directory}/picocli</compileSourceRoot>
              </compileSourceRoots>
              <showWarnings>false</showWarnings>
              <useIncrementalCompilation>false</useIncrementalCompilation>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The nodes of the smoke test exit before the C2 compiler would pay off. -->
          <environmentVariables>
            <HEARSAY_JAVA_OPTS>-XX:TieredStopAtLevel=1</HEARSAY_JAVA_OPTS>
          </environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <hearsay.node.home>${it.node.home}</hearsay.node.home>
            <hearsay.node.aot>${it.node.aot}</hearsay.node.aot>
          </systemPropertyVariables>
          <!-- Launched nodes exit before the C2 compiler would pay off. -->
          <environmentVariables>
            <HEARSAY_JAVA_OPTS>-XX:TieredStopAtLevel=1</HEARSAY_JAVA_OPTS>
          </environmentVariables>
        </configuration>
        <executions>
          <!-- Runs first because it records the AOT cache, with which the nodes of the other tests start three
               times as fast. -->
          <execution>
            <id>aot-cache</id>
            <phase>${aot.cache.phase}</phase>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <groups>aot-cache</groups>
              <forkCount>1</forkCount>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property><name>maven.test.skip</name><value>!true</value></property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>hearsay</groupId>
          <artifactId>test-helpers</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- The rules for the architecture and for command lines also apply to dev. -->
        <dependency>
          <groupId>hearsay</groupId>
          <artifactId>dev</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>redis.clients</groupId>
          <artifactId>jedis</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.tngtech.archunit</groupId>
          <artifactId>archunit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.junit.platform</groupId>
          <artifactId>junit-platform-launcher</artifactId>
          <version>${junit.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
