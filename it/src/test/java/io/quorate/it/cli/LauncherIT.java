package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.cli.Checkout.Result;
import io.quorate.it.cli.Checkout.Running;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Jars;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ./quorate} works however it is called, in any folder, and whoever built there before. */
final class LauncherIT {

  private static final String NOBODY = "65534";

  @TempDir private Path scratch;
  private Checkout checkout;

  @BeforeEach
  void makeCheckout() throws IOException {
    Files.setPosixFilePermissions(scratch, PosixFilePermissions.fromString("rwxr-xr-x"));
    checkout = checkoutIn("lab");
  }

  private Checkout checkoutIn(String folder) throws IOException {
    boolean ascii = StandardCharsets.US_ASCII.newEncoder().canEncode(folder);
    assumeTrue(
        ascii || "UTF-8".equals(System.getProperty("sun.jnu.encoding")),
        "in the locale of this test Java cannot name the folder " + folder);
    return new Checkout(scratch.toRealPath().resolve(folder), scratch.resolve("java"));
  }

  /** Asserts that the launcher built the jar in its own folder, and ran that jar. */
  private static void assertRan(Checkout checkout, Result result) {
    assertThat(result.printed()).endsWith("-jar\n" + checkout.jar() + "\nverify\nnone\n");
    assertThat(result.status()).isZero();
    assertThat(checkout.jar()).hasContent("made");
  }

  @Test
  void launcherFollowsChainedLinksToItsOwnFolder() throws Exception {
    Files.createDirectories(scratch.resolve("some/bin"));
    Files.createSymbolicLink(scratch.resolve("some/first"), Path.of("../lab/quorate"));
    Files.createSymbolicLink(scratch.resolve("some/bin/quorate"), Path.of("../first"));
    Files.createSymbolicLink(scratch.resolve("bin"), Path.of("some/bin"));

    assertRan(checkout, checkout.run(scratch, Map.of(), "bin/quorate", "verify", "none"));
    String path = scratch.resolve("bin") + ":" + System.getenv("PATH");
    assertRan(
        checkout,
        checkout.run(Path.of("/"), Map.of("PATH", path), "sh", "-c", "quorate verify none"));
  }

  @Test
  void launcherIgnoresCdpath() throws Exception {
    Files.createDirectories(scratch.resolve("other/lab"));
    for (String cdpath : List.of(".:/", scratch.resolve("other").toString())) {
      assertRan(
          checkout,
          checkout.run(scratch, Map.of("CDPATH", cdpath), "lab/quorate", "verify", "none"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-n", "Übung 3", "a  $HOME `id` 'b' \"c\"", "100%s & co; *"})
  void launcherRunsInFoldersWithUnusualNames(String name) throws Exception {
    Checkout odd = checkoutIn(name);
    assertRan(odd, odd.run(odd.root(), Map.of(), "./quorate", "verify", "none"));
    assertRan(odd, odd.run(scratch, Map.of(), "sh", "--", name + "/quorate", "verify", "none"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"12:30", "back\\slash"})
  void launcherRefusesFolderNamesThatJavaOrMavenMisread(String name) throws Exception {
    Checkout odd = checkoutIn(name);
    Result result = odd.run(odd.root(), Map.of(), "./quorate", "verify", "none");
    assertThat(result.status()).isEqualTo(2);
    assertThat(result.printed().lines())
        .singleElement()
        .asString()
        .contains(name, "colon", "backslash");
  }

  @Test
  void launcherBuildsWithoutExecuteBits() throws Exception {
    for (String script : List.of("quorate", "mvnw")) {
      assertThat(checkout.root().resolve(script).toFile().setExecutable(false, false)).isTrue();
    }
    assertRan(checkout, checkout.run(checkout.root(), Map.of(), "sh", "quorate", "verify", "none"));
  }

  @Test
  void launcherHandlesNonAsciiFolderNamesWithoutALocale() throws Exception {
    Checkout odd = checkoutIn("Übung 3");
    Files.createDirectories(odd.target());
    Files.copy(Jars.SERVER, odd.jar(), StandardCopyOption.REPLACE_EXISTING);
    Map<String, String> plain = Map.of("LC_ALL", "C", "JAVA_HOME", System.getProperty("java.home"));
    Result result = odd.run(odd.root(), plain, "./quorate", "verify", "none");
    assertThat(result.printed()).contains("takes a data directory or a snapshot file");
  }

  @Test
  void launcherSupportsTheMembersCommand() throws Exception {
    Files.createDirectories(checkout.target());
    Files.copy(Jars.SERVER, checkout.jar(), StandardCopyOption.REPLACE_EXISTING);
    Map<String, String> java = Map.of("JAVA_HOME", System.getProperty("java.home"));
    Result result = checkout.run(checkout.root(), java, "./quorate", "members", "--help");
    assertThat(result.printed()).contains("--remove");
  }

  @Test
  void launcherTakesOverAStaleLockEvenIfItsProcessIdIsInUse() throws Exception {
    Path target = Files.createDirectory(checkout.root().resolve("target"));
    Files.writeString(
        Files.createDirectory(target.resolve("quorate-build.lock")).resolve("pid"), "1");
    Files.writeString(target.resolve("quorate.lock"), "1");
    assertRan(checkout, checkout.run(checkout.root(), Map.of(), "./quorate", "verify", "none"));
  }

  @Test
  void secondLauncherWaitsForTheLockAndDoesNotRebuild() throws Exception {
    List<String> command = List.of("./quorate", "verify", "none");
    Files.createFile(checkout.buildBlocker());
    Running first = checkout.start(checkout.root(), Map.of(), command);
    Eventually.asserted(() -> assertThat(first.outputSoFar()).contains("building"));
    Running second = checkout.start(checkout.root(), Map.of(), command);
    Eventually.asserted(
        () ->
            assertThat(second.outputSoFar()).contains("waiting for the lock target/quorate.lock"));
    Files.delete(checkout.buildBlocker());
    assertRan(checkout, first.awaitExit());
    assertRan(checkout, second.awaitExit());
  }

  @Test
  void launcherRunsABuildOfAnotherUserOrReportsThatItCannotBuild() throws Exception {
    Files.createDirectories(checkout.target());
    checkout.protect();
    Result unbuilt = runAsAnotherUser();
    assertThat(unbuilt.status()).isEqualTo(2);
    assertThat(unbuilt.printed().lines())
        .singleElement()
        .asString()
        .contains("server.jar", "you may not write");

    assertThat(checkout.target().toFile().setWritable(true)).isTrue();
    Files.writeString(checkout.jar(), "made");
    checkout.protect();
    assertRan(checkout, runAsAnotherUser());
  }

  /**
   * Runs the launcher as a user without write access. Root may write anywhere, and therefore
   * switches to another user.
   */
  private Result runAsAnotherUser() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    if (Integer.valueOf(0).equals(Files.getAttribute(scratch, "unix:uid"))) {
      command.addAll(
          List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
    }
    command.addAll(List.of("./quorate", "verify", "none"));
    return checkout.run(checkout.root(), Map.of(), command.toArray(String[]::new));
  }
}
