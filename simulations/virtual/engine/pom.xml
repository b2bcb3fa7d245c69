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

  <artifactId>virtual-time-engine</artifactId>
  <description>The simulator with all that it needs, in one jar for a class loader of its own.</description>

  <dependencies>
    <dependency>
      <groupId>hearsay</groupId>
      <artifactId>virtual-time-classes</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- For its replacement of Unsafe, and its SLF4J provider. -->
    <dependency>
      <groupId>hearsay</groupId>
      <artifactId>testkit-nodes</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <shadedArtifactAttached>true</shadedArtifactAttached>
              <shadedClassifierName>all</shadedClassifierName>
              <artifactSet>
                <includes>
                  <include>hearsay:gossip</include>
                  <include>hearsay:lua</include>
                  <include>hearsay:node</include>
                  <include>hearsay:client</include>
                  <include>hearsay:sentinel</include>
                  <include>hearsay:faults</include>
                  <include>hearsay:observer</include>
                  <include>hearsay:console</include>
                  <include>hearsay:simulator</include>
                  <include>hearsay:testkit-classes</include>
                  <include>hearsay:testkit-nodes</include>
                  <include>hearsay:virtual-time-classes</include>
                  <include>com.typesafe.akka:akka-actor_2.13</include>
                  <include>com.typesafe.akka:akka-actor-typed_2.13</include>
                  <include>com.typesafe.akka:akka-persistence_2.13</include>
                  <include>com.typesafe.akka:akka-persistence-typed_2.13</include>
                  <include>com.typesafe.akka:akka-slf4j_2.13</include>
                  <include>com.typesafe:config</include>
                  <include>org.scala-lang:scala-library</include>
                  <include>org.scala-lang.modules:scala-java8-compat_2.13</include>
                  <include>org.slf4j:slf4j-api</include>
                  <include>org.ow2.asm:asm</include>
                </includes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/versions/**</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/spring.factories</exclude>
                    <exclude>module-info.class</exclude>
                    <exclude>logback.xml</exclude>
                    <exclude>scenarios/**</exclude>
                    <exclude>hearsay/simulations/hosting/**</exclude>
                    <exclude>hearsay/simulations/junit/**</exclude>
                    <exclude>hearsay/simulations/page/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>reference.conf</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
              </transformers>
              <relocations>
                <relocation>
                  <pattern>sun.misc.Unsafe</pattern>
                  <shadedPattern>hearsay.simulations.fields.Fields</shadedPattern>
                </relocation>
              </relocations>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
