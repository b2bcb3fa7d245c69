<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>hearsay</groupId>
    <artifactId>hearsay</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>gossip</artifactId>
  <description>How nodes agree on who serves what.</description>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property><name>maven.test.skip</name><value>!true</value></property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>hearsay</groupId>
          <artifactId>test-tiers</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
