<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>hearsay</groupId>
    <artifactId>library-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../install/library</relativePath>
  </parent>

  <artifactId>testkit</artifactId>
  <name>Hearsay test kit</name>
  <description>Real Redis nodes for a user's tests: its own API on the class path, and nothing else.</description>

  <!-- The jar contains the nodes' libraries, so all of these apply. THIRD-PARTY.md has the details. -->
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
      <comments>Hearsay, and the contained libraries that no other licence here names</comments>
    </license>
    <license>
      <name>BSD-3-Clause</name>
      <url>https://spdx.org/licenses/BSD-3-Clause.html</url>
      <comments>The contained ASM and Protocol Buffers</comments>
    </license>
    <license>
      <name>EPL-2.0</name>
      <url>https://www.eclipse.org/legal/epl-2.0</url>
      <comments>The contained Logback, which is also available under LGPL-2.1</comments>
    </license>
    <license>
      <name>MIT</name>
      <url>https://spdx.org/licenses/MIT.html</url>
      <comments>The contained Bouncy Castle, SLF4J and uPlot</comments>
    </license>
    <license>
      <name>MIT-0</name>
      <url>https://spdx.org/licenses/MIT-0.html</url>
      <comments>The contained Reactive Streams</comments>
    </license>
  </licenses>

  <properties>
    <bundle.name>classes</bundle.name>
    <users.pom>kit.pom</users.pom>
    <!-- The oldest JUnit that the kit works with. -->
    <oldest.junit.version>5.10.0</oldest.junit.version>
    <api.classes>hearsay/simulations/junit/*,hearsay/simulations/testkit/hosting/*,hearsay/simulations/reply/*,hearsay/client/connection/Reply.class,hearsay/client/connection/Reply$*,hearsay/client/connection/Pretty.class,hearsay/gossip/bus/*,hearsay/gossip/model/*,hearsay/gossip/routing/HashSlot.class,hearsay/rules/*,hearsay/node/resp/D*,hearsay/node/resp/Grisu*</api.classes>
  </properties>

  <dependencies>
    <!-- These dependencies are compile-time only: users do not inherit any of them. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>${oldest.junit.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- Compile-time only: Spring users supply this dependency. Spring Boot 4 moved and renamed classes of Spring Boot
         3. -->
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-test</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-context</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-autoconfigure</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-data-redis</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
      </plugin>
      <!-- Unpacks the API classes from their modules. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>api</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>hearsay</groupId>
                  <artifactId>testkit-classes</artifactId>
                  <version>${project.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>hearsay</groupId>
                  <artifactId>gossip</artifactId>
                  <version>${project.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>hearsay</groupId>
                  <artifactId>client</artifactId>
                  <version>${project.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>hearsay</groupId>
                  <artifactId>node</artifactId>
                  <version>${project.version}</version>
                </artifactItem>
              </artifactItems>
              <includes>META-INF/spring.factories,${api.classes}</includes>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The module descriptor needs the unpacked classes, so it is compiled after unpacking and before the jar is
           built. The test sees the same classes as users. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <phase>package</phase>
          </execution>
          <execution>
            <id>default-testCompile</id>
            <phase>pre-integration-test</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
      </plugin>
      <!-- The test checks the unpacked classes, which are what the jar holds. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <argLine combine.self="override"/>
          <useModulePath>false</useModulePath>
          <environmentVariables>
            <XDG_CACHE_HOME>${project.build.directory}/cache</XDG_CACHE_HOME>
          </environmentVariables>
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <!-- The jars of BundledJars, laid out like app/ of a release. -->
          <execution>
            <id>jars</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${bundle}/META-INF/hearsay/jars</outputDirectory>
              <resources>
                <resource>
                  <directory>../nodes/target</directory>
                  <includes><include>testkit-nodes.jar</include><include>lib/*.jar</include></includes>
                </resource>
                <resource>
                  <directory>../../../node/target</directory>
                  <includes><include>node.jar</include><include>jvm.options</include></includes>
                </resource>
                <resource>
                  <directory>../../../sentinel/target</directory>
                  <includes><include>sentinel.jar</include></includes>
                </resource>
              </resources>
            </configuration>
          </execution>
          <execution>
            <id>sources</id>
            <configuration>
              <resources>
                <resource>
                  <directory>../src/main/java</directory>
                  <includes>
                    <include>hearsay/simulations/junit/*</include>
                    <include>hearsay/simulations/testkit/hosting/*</include>
                    <include>hearsay/simulations/reply/*</include>
                  </includes>
                </resource>
                <resource>
                  <directory>../../../gossip/src/main/java</directory>
                  <includes>
                    <include>hearsay/gossip/bus/*</include>
                    <include>hearsay/gossip/model/*</include>
                    <include>hearsay/gossip/routing/HashSlot.java</include>
                    <include>hearsay/rules/*</include>
                  </includes>
                </resource>
                <resource>
                  <directory>../../../client/src/main/java</directory>
                  <includes>
                    <include>hearsay/client/connection/Reply.java</include>
                    <include>hearsay/client/connection/Pretty.java</include>
                  </includes>
                </resource>
                <resource>
                  <directory>../../../node/src/main/java</directory>
                  <includes>
                    <include>hearsay/node/resp/D*.java</include>
                    <include>hearsay/node/resp/Grisu.java</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- The plugin omits the source path when it names single files. -->
          <additionalOptions>
            <option>-sourcepath "${project.build.directory}/sources"</option>
          </additionalOptions>
          <sourceFileIncludes>
            <include>hearsay/simulations/junit/*.java</include>
            <include>hearsay/client/connection/Reply.java</include>
            <include>hearsay/gossip/bus/*.java</include>
            <include>hearsay/gossip/model/*.java</include>
            <include>hearsay/rules/*.java</include>
          </sourceFileIncludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Always active. The published POM leaves out profiles, and must not name a module that is not published. -->
    <profile>
      <id>unpublished-modules</id>
      <activation>
        <file><exists>pom.xml</exists></file>
      </activation>
      <dependencies>
        <!-- Declared for build order only. Its jars are copied below. -->
        <dependency>
          <groupId>hearsay</groupId>
          <artifactId>testkit-nodes</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>provided</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>lint</id>
      <!-- Lets Error Prone check the test without packaging the kit. -->
      <dependencies>
        <dependency>
          <groupId>hearsay</groupId>
          <artifactId>testkit-classes</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <phase>test-compile</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
