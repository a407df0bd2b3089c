<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.garrison</groupId>
    <artifactId>garrison</artifactId>
    <version>0.11.0</version>
  </parent>

  <artifactId>garrison-experiments</artifactId>
  <name>Garrison experiments</name>
  <description>Datasets, models, partitions and the TensorFlow graph that computes gradients</description>

  <dependencies>
    <dependency>
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-core</artifactId>
    </dependency>
    <dependency>
      <!-- Goes into the jar. Being optional, it reaches no other class path -->
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-data</artifactId>
      <scope>compile</scope>
      <optional>true</optional>
    </dependency>
    <!-- The libraries of garrison-data that are not named below -->
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-csv</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.parquet</groupId>
      <artifactId>parquet-column</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.parquet</groupId>
      <artifactId>parquet-format-structures</artifactId>
    </dependency>
    <dependency>
      <groupId>io.airlift</groupId>
      <artifactId>aircompressor-v3</artifactId>
    </dependency>
    <dependency>
      <groupId>org.brotli</groupId>
      <artifactId>dec</artifactId>
    </dependency>
    <dependency>
      <groupId>org.dhatim</groupId>
      <artifactId>fastexcel-reader</artifactId>
    </dependency>
    <!-- This module's own -->
    <dependency>
      <!-- For its vector kernels: pixels to floats, and the gradients of jvm-logistic -->
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-aggregators</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <!-- TensorFlow brings it along; reads the labels of TFRecords -->
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hipparchus</groupId>
      <artifactId>hipparchus-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tensorflow</groupId>
      <artifactId>tensorflow-core-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tensorflow</groupId>
      <artifactId>tensorflow-core-native</artifactId>
      <classifier>${tensorflow.native}</classifier>
    </dependency>
    <dependency>
      <groupId>us.hebi.matlab.mat</groupId>
      <artifactId>mfl-core</artifactId>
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
      <artifactId>garrison-aggregators</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-data</artifactId>
      <type>test-jar</type>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Otherwise the last build's jar would stay, with its copy of garrison-data -->
            <id>default-jar</id>
            <configuration>
              <forceCreation>true</forceCreation>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The two modules share packages, and Java's module path needs each package in one jar -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <createDependencyReducedPom>false</createDependencyReducedPom>
          <artifactSet>
            <includes>
              <include>dev.garrison:garrison-data</include>
            </includes>
          </artifactSet>
          <filters>
            <filter>
              <artifact>dev.garrison:garrison-data</artifact>
              <excludes>
                <exclude>META-INF/**</exclude>
              </excludes>
            </filter>
          </filters>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>full</id>
      <properties>
        <!-- The oracles of whole nets run long enough for the optimizing compiler -->
        <garrison.test.jit/>
      </properties>
    </profile>
  </profiles>
</project>
