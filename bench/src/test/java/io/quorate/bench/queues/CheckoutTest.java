package io.quorate.bench.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CheckoutTest {
  @TempDir private Path root = Path.of("");

  @BeforeEach
  void createAllButTheJavaClient() throws IOException {
    Files.createDirectories(root.resolve("python/src"));
    Files.createDirectories(root.resolve("client/target"));
    Path server = Files.createDirectories(root.resolve("server/target")).resolve("server.jar");
    try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(server))) {
      jar.putNextEntry(new ZipEntry("io/quorate/node/Main.class"));
      jar.putNextEntry(new ZipEntry("io/quorate/node/java.options"));
    }
  }

  @Test
  void javaClientIsTheReleasedJarOfTheLatestBuild() throws Exception {
    clientJar("client-2.0.0.jar", 1);
    Path latest = clientJar("client-1.6.0.jar", 2);
    clientJar("client-1.6.0-unshaded.jar", 3);
    clientJar("original-client-1.6.0.jar", 3);

    assertThat(Checkout.of(root, root).javaClient()).isEqualTo(latest);
  }

  @Test
  void errorNamesWhatIsMissingAndHowToBuildIt() {
    assertThatThrownBy(() -> Checkout.of(root, root))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll("has no client/target/client-<version>.jar", "./mvnw");
  }

  private Path clientJar(String name, int minute) throws IOException {
    Path jar = Files.createFile(root.resolve("client/target").resolve(name));
    return Files.setLastModifiedTime(jar, FileTime.fromMillis(minute * 60_000L));
  }
}
