<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.garrison</groupId>
    <artifactId>garrison</artifactId>
    <version>0.11.0</version>
  </parent>

  <artifactId>garrison-aggregators</artifactId>
  <name>Garrison aggregators</name>
  <description>Gradient aggregation rules and the vector kernels under them</description>

  <properties>
    <!-- Vector kernels need the optimizing compiler, which keeps a second core busy -->
    <garrison.test.jit/>
    <forkCount>1</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <!-- Graphs from files -->
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-test-fixtures</artifactId>
    </dependency>
    <dependency>
      <!-- DeviceContract runs the rules' own suites again -->
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The contract suites, for users' own rules -->
            <id>test-kit</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <classifier>test-kit</classifier>
              <!-- release asks for it with -Dmaven.test.skip too: then it is empty -->
              <skip>false</skip>
              <includes>
                <include>**/*AggregatorContract*.class</include>
                <include>**/aggregators/Rows.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <arg>--add-modules</arg>
            <arg>jdk.incubator.vector</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <systemPropertyVariables>
                <garrison.expected-kernel>vector-\d+</garrison.expected-kernel>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The gate compares the kernels in SameBitsTest -->
      <id>full</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <!-- Without vectors: all kernels, and that every rule gives the same with them -->
              <execution>
                <id>scalar</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <argLine>-Djava.awt.headless=true</argLine>
                  <reportNameSuffix>scalar</reportNameSuffix>
                  <test>**/kernels/*Test,*Test#givesTheSameBits*+agreesWith*</test>
                  <systemPropertyVariables>
                    <garrison.expected-kernel>scalar</garrison.expected-kernel>
                  </systemPropertyVariables>
                </configuration>
              </execution>
              <!-- Narrower vectors than this machine's: the bits must not change -->
              <execution>
                <id>vector-256</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <argLine>${garrison.test.jvm} -XX:MaxVectorSize=32</argLine>
                  <reportNameSuffix>vector-256</reportNameSuffix>
                  <test>VectorsTest,MatrixKernelsTest,ReferenceProductsTest,PairwiseDistancesTest,ChunkedSumsTest,RowGramTest,LargestValuesTest,SparseLayersTest,*Test#givesTheSameBits*</test>
                  <systemPropertyVariables>
                    <garrison.expected-kernel>vector-(128|256)</garrison.expected-kernel>
                  </systemPropertyVariables>
                </configuration>
              </execution>
              <execution>
                <id>vector-128</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <argLine>${garrison.test.jvm} -XX:MaxVectorSize=16</argLine>
                  <reportNameSuffix>vector-128</reportNameSuffix>
                  <test>VectorsTest,MatrixKernelsTest,ReferenceProductsTest,PairwiseDistancesTest,LargestValuesTest,SparseLayersTest,*Test#givesTheSameBits*</test>
                  <systemPropertyVariables>
                    <garrison.expected-kernel>vector-128</garrison.expected-kernel>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
