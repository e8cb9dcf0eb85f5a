<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>2.1.0</version>
  </parent>

  <artifactId>server</artifactId>
  <name>Quorate server</name>
  <description>server.jar: the node and the operator's tools.</description>

  <properties>
    <main.class>io.quorate.node.Main</main.class>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>node</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>admin</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- Not target/classes: a build of an earlier release has left files there that would hide the node's. -->
    <outputDirectory>${project.build.directory}/resources</outputDirectory>
    <resources>
      <!-- The licences of the libraries that this jar bundles in addition to the client's. -->
      <resource>
        <directory>../third-party</directory>
        <targetPath>META-INF/third-party</targetPath>
        <includes>
          <include>ch.qos.logback/</include>
          <include>commons-io/</include>
          <include>info.picocli/</include>
          <include>io.netty/tcnative/</include>
          <include>io.prometheus/</include>
          <include>org.hdrhistogram/</include>
          <include>org.jspecify/</include>
          <include>org.slf4j/</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <finalName>server</finalName>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
