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

  <artifactId>claims</artifactId>
  <description>Tests common claims about Redis, and measures the data rates of a real server.</description>

  <dependencies>
    <dependency>
      <groupId>hearsay</groupId>
      <artifactId>run</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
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
      </dependencies>
    </profile>
  </profiles>
</project>
