<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>2.1.0</version>
  </parent>

  <artifactId>testkit</artifactId>
  <name>Quorate test kit</name>
  <description>Real nodes inside the JVM of an application's tests, with a JUnit extension.</description>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>client</artifactId>
    </dependency>
    <dependency>
      <!-- Shaded into this jar, so applications inherit none of its libraries. -->
      <groupId>io.quorate</groupId>
      <artifactId>node</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- Makes certificates. -->
      <groupId>io.netty</groupId>
      <artifactId>netty-pkitesting</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- The licences of the bundled libraries. -->
      <resource>
        <directory>../third-party</directory>
        <targetPath>META-INF/third-party</targetPath>
        <includes>
          <include>NOTICE</include>
          <include>com.fasterxml.jackson.core/</include>
          <include>commons-io/</include>
          <include>io.netty/*</include>
          <include>io.netty/license/</include>
          <include>io.prometheus/</include>
          <include>org.hdrhistogram/</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Otherwise a second build would shade the shaded jar. -->
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <plugin>
        <!-- The node's libraries are relocated, because an application may have other versions of them. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <shadedArtifactAttached>false</shadedArtifactAttached>
          <artifactSet>
            <includes>
              <include>io.quorate:core</include>
              <include>io.quorate:storage</include>
              <include>io.quorate:node</include>
              <include>io.quorate:command</include>
              <include>io.netty:netty-buffer</include>
              <include>io.netty:netty-codec-base</include>
              <include>io.netty:netty-codec-http</include>
              <include>io.netty:netty-common</include>
              <include>io.netty:netty-handler</include>
              <include>io.netty:netty-resolver</include>
              <include>io.netty:netty-transport</include>
              <include>io.netty:netty-transport-classes-*</include>
              <include>io.netty:netty-transport-native-unix-common</include>
              <include>io.prometheus:*</include>
              <include>com.fasterxml.jackson.core:jackson-core</include>
              <include>commons-io:commons-io</include>
              <include>org.hdrhistogram:*</include>
            </includes>
          </artifactSet>
          <filters combine.children="append">
            <filter>
              <artifact>*:*</artifact>
              <excludes>
                <!-- One of the services would configure the application's Logback. -->
                <exclude>META-INF/services/**</exclude>
                <exclude>META-INF/native-image/**</exclude>
                <exclude>META-INF/versions/**</exclude>
                <exclude>META-INF/io.netty.versions.properties</exclude>
              </excludes>
            </filter>
          </filters>
          <relocations>
            <relocation>
              <pattern>io.netty</pattern>
              <shadedPattern>io.quorate.testkit.shaded.io.netty</shadedPattern>
            </relocation>
            <relocation>
              <pattern>io.prometheus</pattern>
              <shadedPattern>io.quorate.testkit.shaded.io.prometheus</shadedPattern>
            </relocation>
            <relocation>
              <pattern>com.fasterxml.jackson</pattern>
              <shadedPattern>io.quorate.testkit.shaded.com.fasterxml.jackson</shadedPattern>
            </relocation>
            <relocation>
              <pattern>org.apache.commons.io</pattern>
              <shadedPattern>io.quorate.testkit.shaded.org.apache.commons.io</shadedPattern>
            </relocation>
            <relocation>
              <pattern>org.HdrHistogram</pattern>
              <shadedPattern>io.quorate.testkit.shaded.org.HdrHistogram</shadedPattern>
            </relocation>
          </relocations>
          <transformers combine.self="override">
            <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
              <manifestEntries>
                <Automatic-Module-Name>io.quorate.testkit</Automatic-Module-Name>
                <Implementation-Version>${project.version}</Implementation-Version>
              </manifestEntries>
            </transformer>
          </transformers>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
