<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>hearsay</groupId>
    <artifactId>library-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../install/library</relativePath>
  </parent>

  <artifactId>actors</artifactId>
  <name>Hearsay's actors</name>
  <description>Redis nodes and Sentinels as actors in a user's own ActorTestKit.</description>

  <properties>
    <!-- The nodes run in real time. -->
    <it.jvms>1</it.jvms>
  </properties>

  <dependencies>
    <!-- Users inherit these three. The nodes have no sockets, and so need no Netty. -->
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-typed_2.13</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-testkit-typed_2.13</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
      </plugin>
      <!-- The classes that hearsay:testkit also has, such as Reply, are the same files, so the order of the two jars
           on a class path does not matter. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>nodes</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>gossip,lua,node,client,sentinel,faults,observer,testkit-classes</includeArtifactIds>
              <includes>hearsay/**</includes>
              <excludes>hearsay/simulations/junit/**</excludes>
              <outputDirectory>${bundle}</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>classes</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${bundle}</outputDirectory>
              <resources>
                <resource><directory>${project.build.outputDirectory}</directory></resource>
              </resources>
            </configuration>
          </execution>
          <execution>
            <id>sources</id>
            <configuration>
              <resources>
                <resource><directory>src/main/java</directory></resource>
                <resource><directory>../../gossip/src/main/java</directory></resource>
                <resource><directory>../../node/lua/src/main/java</directory></resource>
                <resource><directory>../../node/src/main/java</directory></resource>
                <resource><directory>../../client/src/main/java</directory></resource>
                <resource><directory>../../sentinel/src/main/java</directory></resource>
                <resource><directory>../faults/src/main/java</directory></resource>
                <resource><directory>../observer/src/main/java</directory></resource>
                <resource>
                  <directory>../testkit/src/main/java</directory>
                  <excludes><exclude>hearsay/simulations/junit/**</exclude></excludes>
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
          <sourceFileIncludes>
            <include>hearsay/simulations/actors/*.java</include>
            <include>hearsay/client/actor/*.java</include>
            <include>hearsay/client/connection/Reply.java</include>
            <include>hearsay/gossip/bus/*.java</include>
            <include>hearsay/gossip/model/*.java</include>
          </sourceFileIncludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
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
        <!-- Hearsay's own modules are unpacked into the jar. -->
        <dependency>
          <groupId>hearsay</groupId>
          <artifactId>testkit-classes</artifactId>
          <scope>provided</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
