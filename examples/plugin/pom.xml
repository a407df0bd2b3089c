<?xml version="1.0" encoding="UTF-8"?>
<!-- Compiles the plugins in my-src, and runs their tests in my-tests. See docs/plugins.md. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>my-plugins</artifactId>
  <version>1</version>

  <properties>
    <garrison.version>0.11.0</garrison.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Keeps jqwik and Jupiter on one version of JUnit's platform -->
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>5.14.5</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- Garrison. Rules without TensorFlow need only garrison-aggregators in its place -->
    <dependency>
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-runner</artifactId>
      <version>${garrison.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.garrison</groupId>
      <artifactId>garrison-aggregators</artifactId>
      <version>${garrison.version}</version>
      <classifier>test-kit</classifier>
      <scope>test</scope>
    </dependency>
    <!-- The libraries of the tests -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik-api</artifactId>
      <version>1.9.3</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik-engine</artifactId>
      <version>1.9.3</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>my-src</sourceDirectory>
    <testSourceDirectory>my-tests</testSourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <!-- Maven 3.8's own version finds no JUnit 5 test, and reports success -->
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <failIfNoTests>true</failIfNoTests>
          <systemPropertyVariables>
            <jqwik.reporting.onlyfailures>true</jqwik.reporting.onlyfailures>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
