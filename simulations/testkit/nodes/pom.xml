<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>hearsay</groupId>
    <artifactId>hearsay</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../..</relativePath>
  </parent>

  <artifactId>testkit-nodes</artifactId>
  <description>The libraries that the test kit bundles, and the classes that adapt them to a user's JVM.</description>

  <dependencies>
    <dependency>
      <groupId>hearsay</groupId>
      <artifactId>testkit-classes</artifactId>
    </dependency>
    <!-- A test draws no progress bars or plots, and uses no other hosts. -->
    <dependency>
      <groupId>hearsay</groupId>
      <artifactId>simulator</artifactId>
      <exclusions>
        <exclusion><groupId>me.tongfei</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.knowm.xchart</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>hearsay</groupId>
      <artifactId>launcher</artifactId>
      <exclusions>
        <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>hearsay</groupId>
      <artifactId>serve</artifactId>
      <exclusions>
        <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <finalName>testkit-nodes</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>stale-libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <skip>${prebuilt}</skip>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>lib/</include>
                  </includes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <!-- node.jar and sentinel.jar are beside lib/. The JDK's TLS replaces BoringSSL, which has 5 MB.
                   Akka needs akka-pki only to rotate keys. -->
              <excludeArtifactIds>node,sentinel,netty-tcnative-boringssl-static,netty-tcnative-classes,akka-pki_2.13,asn-one</excludeArtifactIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
