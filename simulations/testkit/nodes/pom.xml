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
  <description>The nodes of the test kit with all that they need, in one jar for a class loader of their own.</description>

  <dependencies>
    <dependency>
      <groupId>hearsay</groupId>
      <artifactId>testkit-classes</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>testkit-nodes</finalName>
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
              <!-- Removes unreferenced classes, except those that Akka loads by name. -->
              <minimizeJar>true</minimizeJar>
              <!-- Omits libraries that nodes in a test never use, because their cluster bus and disks are in
                   memory. -->
              <artifactSet>
                <includes>
                  <include>hearsay:*</include>
                  <include>com.typesafe.akka:akka-actor_2.13</include>
                  <include>com.typesafe.akka:akka-actor-typed_2.13</include>
                  <include>com.typesafe.akka:akka-slf4j_2.13</include>
                  <include>com.typesafe:config</include>
                  <include>org.scala-lang:scala-library</include>
                  <include>org.scala-lang.modules:scala-java8-compat_2.13</include>
                  <include>org.slf4j:slf4j-api</include>
                  <include>org.ow2.asm:asm</include>
                  <include>io.netty:netty-common</include>
                  <include>io.netty:netty-buffer</include>
                  <include>io.netty:netty-transport</include>
                  <include>io.netty:netty-resolver</include>
                  <!-- For TLS. -->
                  <include>io.netty:netty-handler</include>
                  <include>io.netty:netty-codec-base</include>
                  <include>io.netty:netty-transport-native-unix-common</include>
                </includes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/native/**</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/versions/**</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/*.txt</exclude>
                    <exclude>META-INF/io.netty.versions.properties</exclude>
                    <exclude>module-info.class</exclude>
                    <exclude>**/*.md</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>com.typesafe.akka:akka-actor_2.13</artifact>
                  <excludeDefaults>false</excludeDefaults>
                  <includes>
                    <include>akka/actor/**</include>
                    <include>akka/dispatch/**</include>
                    <include>akka/event/**</include>
                    <include>akka/routing/**</include>
                    <include>akka/serialization/**</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>com.typesafe.akka:akka-actor-typed_2.13</artifact>
                  <excludeDefaults>false</excludeDefaults>
                  <includes>
                    <include>akka/actor/typed/internal/**</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>org.scala-lang:scala-library</artifact>
                  <excludeDefaults>false</excludeDefaults>
                  <includes>
                    <include>scala/*</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>com.typesafe.akka:akka-slf4j_2.13</artifact>
                  <includes>
                    <include>**</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>hearsay:testkit-classes</artifact>
                  <excludes>
                    <exclude>hearsay/simulations/hosting/**</exclude>
                    <exclude>hearsay/simulations/junit/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>hearsay:node</artifact>
                  <excludes>
                    <exclude>logback.xml</exclude>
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
