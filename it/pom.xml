<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>2.1.0</version>
  </parent>

  <artifactId>it</artifactId>
  <name>Quorate integration tests</name>
  <description>Clusters of real processes and real containers: faults, catch-up, and consistency of all followers.</description>

  <properties>
    <!--
      The tests run without TLS, and some once more with it. JUnit tags select them, and the profiles below select more:
      "smoke" runs in every build, "soak" only with -Psoak unless it is also "smoke", and all others with -Pci.
    -->
    <tags.plain>smoke</tags.plain>
    <tags.tls>tls &amp; (smoke | (containers &amp; !soak))</tags.tls>
    <!-- See WriteLoad. -->
    <quorate.pacedLoad>true</quorate.pacedLoad>
    <skipPlain>false</skipPlain>
    <skipTls>true</skipTls>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>server</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>node</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>loadgen</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>fixtures</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>client</artifactId>
      <classifier>unshaded</classifier>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Only for the build order: the example project uses its jar. -->
      <groupId>io.quorate</groupId>
      <artifactId>testkit</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Issues the certificates of secured clusters. -->
      <groupId>io.netty</groupId>
      <artifactId>netty-pkitesting</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Lists the tests that a tier selects. -->
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Drives a browser to the nodes' page. -->
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Reads what Helm renders. -->
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Validates the responses of nodes against openapi.yaml. -->
      <groupId>io.vertx</groupId>
      <artifactId>vertx-openapi</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-codegen-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-codegen-json</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- For its LinearizabilityChecker: a test compares the history checker's verdicts with it. -->
      <groupId>org.opensearch.test</groupId>
      <artifactId>framework</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.opensearch</groupId>
      <artifactId>opensearch-common</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.lucene</groupId>
      <artifactId>lucene-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-api</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Deletes the test reports of earlier builds. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>earlier-reports</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/failsafe-reports</directory>
                </fileset>
                <fileset>
                  <directory>${project.build.directory}/failsafe-reports-tls</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- log4j-api has no provider here. Naming the fallback explicitly avoids a warning. -->
            <log4j2.loggerContextFactory>org.apache.logging.log4j.simple.SimpleLoggerContextFactory</log4j2.loggerContextFactory>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <id>plain</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <skipITs>${skipPlain}</skipITs>
              <groups>${tags.plain}</groups>
            </configuration>
          </execution>
          <execution>
            <!-- With TLS everywhere, certificates for nodes, and tokens for clients. -->
            <id>tls</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <skipITs>${skipTls}</skipITs>
              <groups>${tags.tls}</groups>
              <reportsDirectory>${project.build.directory}/failsafe-reports-tls</reportsDirectory>
              <systemPropertyVariables>
                <quorate.access>closed</quorate.access>
              </systemPropertyVariables>
            </configuration>
          </execution>
          <execution>
            <goals>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <!-- A test named with -Dit.test may belong to only one of the two executions. -->
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          <systemPropertyVariables>
            <quorate.server.jar>${project.basedir}/../server/target/server.jar</quorate.server.jar>
            <quorate.loadgen.jar>${project.basedir}/../loadgen/target/loadgen.jar</quorate.loadgen.jar>
            <quorate.pacedLoad>${quorate.pacedLoad}</quorate.pacedLoad>
            <quorate.version>${project.version}</quorate.version>
            <quorate.repository>${settings.localRepository}</quorate.repository>
            <quorate.bench.jar>${project.basedir}/../bench/target/bench.jar</quorate.bench.jar>
          </systemPropertyVariables>
          <environmentVariables>
            <!-- The tests clean up after themselves, without the cleanup image of Testcontainers. -->
            <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
          </environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>ci</id>
      <dependencies>
        <dependency>
          <groupId>io.quorate</groupId>
          <artifactId>bench</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <properties>
        <tags.plain>smoke | !(soak | tls-only)</tags.plain>
        <skipTls>false</skipTls>
      </properties>
    </profile>
    <profile>
      <id>soak</id>
      <activation>
        <!-- A test that is selected by name runs whatever its tier. -->
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.quorate</groupId>
          <artifactId>bench</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <properties>
        <quorate.pacedLoad>false</quorate.pacedLoad>
        <tags.plain>!tls-only</tags.plain>
        <tags.tls>tls | (containers &amp; !swarm)</tags.tls>
        <skipTls>false</skipTls>
      </properties>
    </profile>
  </profiles>
</project>
