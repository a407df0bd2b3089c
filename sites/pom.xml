<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.garrison</groupId>
    <artifactId>garrison</artifactId>
    <version>0.11.0</version>
  </parent>

  <artifactId>garrison-sites</artifactId>
  <name>Garrison sites</name>
  <description>Federations: the sites that join a run, and the server that admits them</description>

  <dependencies>
    <dependency>
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-data</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-experiments</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-test-fixtures</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-experiments</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-cluster</artifactId>
      <type>test-jar</type>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>full</id>
      <properties>
        <!-- The fuzz loops run long enough for the optimizing compiler -->
        <garrison.test.jit/>
      </properties>
    </profile>
  </profiles>
</project>
