<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>2.1.0</version>
  </parent>

  <artifactId>client</artifactId>
  <name>Quorate client</name>
  <description>The Java client: failover, safe retries, watches, a cache and locks.</description>

  <dependencies>
    <!-- Shaded into this jar, so applications inherit none of them. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.apache.httpcomponents.core5</groupId>
      <artifactId>httpcore5</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
      <optional>true</optional>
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
          <include>io.netty/*</include>
          <include>io.netty/license/</include>
          <include>org.apache.httpcomponents.core5/</include>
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
        <executions>
          <execution>
            <!-- For Quorate's own programs, which would otherwise contain and load the libraries twice. -->
            <id>unshaded</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>unshaded</classifier>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The libraries are relocated, because an application may have other versions of them. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <shadedArtifactAttached>false</shadedArtifactAttached>
          <artifactSet>
            <excludes>
              <exclude>org.jspecify:*</exclude>
              <exclude>io.netty:netty-codec-compression</exclude>
            </excludes>
          </artifactSet>
          <filters combine.children="append">
            <filter>
              <artifact>*:*</artifact>
              <excludes>
                <exclude>META-INF/services/**</exclude>
                <exclude>META-INF/native-image/**</exclude>
                <exclude>META-INF/versions/**</exclude>
                <exclude>META-INF/io.netty.versions.properties</exclude>
                <exclude>META-INF/DEPENDENCIES</exclude>
                <!-- Large parts that the client never loads. -->
                <exclude>io/netty/handler/codec/http/multipart/**</exclude>
                <exclude>io/netty/handler/codec/http/websocketx/**</exclude>
                <exclude>io/netty/handler/codec/spdy/**</exclude>
                <exclude>org/apache/hc/core5/http/impl/bootstrap/**</exclude>
                <exclude>org/apache/hc/core5/http/impl/nio/**</exclude>
                <exclude>org/apache/hc/core5/http/nio/**</exclude>
                <exclude>org/apache/hc/core5/reactor/**</exclude>
              </excludes>
            </filter>
          </filters>
          <relocations>
            <relocation>
              <pattern>io.netty</pattern>
              <shadedPattern>io.quorate.client.shaded.io.netty</shadedPattern>
            </relocation>
            <relocation>
              <pattern>com.fasterxml.jackson</pattern>
              <shadedPattern>io.quorate.client.shaded.com.fasterxml.jackson</shadedPattern>
            </relocation>
            <relocation>
              <pattern>org.apache.hc</pattern>
              <shadedPattern>io.quorate.client.shaded.org.apache.hc</shadedPattern>
            </relocation>
          </relocations>
          <transformers combine.self="override"/>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.moditect</groupId>
        <artifactId>moditect-maven-plugin</artifactId>
        <version>1.3.0.Final</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>add-module-info</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <jvmVersion>base</jvmVersion>
          <overwriteExistingFiles>true</overwriteExistingFiles>
          <module>
            <moduleInfoFile>${project.basedir}/src/main/module/module-info.java</moduleInfoFile>
          </module>
        </configuration>
      </plugin>
      <plugin>
        <!-- ModiTect replaces the jar with a temporary file, which only its owner can read. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.1.0</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <chmod file="${project.build.directory}/${project.build.finalName}.jar" perm="644"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>archives</id>
      <activation>
        <property>
          <name>!skipArchives</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <!-- The packages that the module exports. -->
              <sourceFileIncludes>
                <include>io/quorate/client/*.java</include>
                <include>io/quorate/client/http/*.java</include>
              </sourceFileIncludes>
              <additionalOptions>-sourcepath '${project.build.sourceDirectory}'</additionalOptions>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
