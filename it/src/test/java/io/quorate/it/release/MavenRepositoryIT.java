package io.quorate.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Jars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's settings for the Maven repository of a release. */
final class MavenRepositoryIT {

  /** An imported pom stands in for the client, so Maven needs neither a plugin nor the network. */
  @Test
  void moduleFindsTheRepositoryInTheTopFolder(@TempDir Path directory) throws IOException {
    String manual = Files.readString(Path.of("../docs/start/install.md"));
    String repositories = manual.split("```xml", 2)[1].split("```", 2)[0];
    Path top = directory.resolve("my shop");
    String sample = "io/quorate/sample/1/sample-1.pom";
    writePom(top.resolve("quorate-" + Jars.VERSION + "-maven/" + sample), "sample", "");
    writePom(
        top.resolve("pom.xml"), "shop", "<modules><module>app</module></modules>" + repositories);
    writePom(
        top.resolve("app/pom.xml"),
        "app",
        """
        <parent><groupId>io.quorate</groupId><artifactId>shop</artifactId><version>1</version></parent>
        <dependencyManagement><dependencies><dependency>
          <groupId>io.quorate</groupId><artifactId>sample</artifactId><version>1</version>
          <type>pom</type><scope>import</scope>
        </dependency></dependencies></dependencyManagement>
        """);

    new Shell(top)
        .output(
            """
            mkdir .mvn
            touch .mvn/maven.config
            cd app
            MAVEN_OPTS=-XX:TieredStopAtLevel=1 sh "$CHECKOUT/mvnw" -B validate --offline \\
              -Daether.offline.protocols=file -Dmaven.repo.local=local
            """);

    assertThat(top.resolve("app/local/" + sample)).exists();
  }

  private static void writePom(Path file, String artifact, String content) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(
        file,
        "<project><modelVersion>4.0.0</modelVersion><groupId>io.quorate</groupId><artifactId>"
            + artifact
            + "</artifactId><version>1</version><packaging>pom</packaging>"
            + content
            + "</project>");
  }
}
