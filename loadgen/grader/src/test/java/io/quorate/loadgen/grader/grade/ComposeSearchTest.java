package io.quorate.loadgen.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.command.CommandException;
import io.quorate.command.SavedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ComposeSearchTest {
  private static final String STORE = "services: {leader: {build: .}, follower1: {build: .}}";
  private static final String OTHER = "services: {server: {build: .}, client: {build: .}}";

  private final Path folder;

  ComposeSearchTest(@TempDir Path directory) throws IOException {
    folder = directory.toRealPath();
  }

  private void write(String path, String text) throws IOException {
    SavedFile.write(folder.resolve(path), text);
  }

  private String found() throws CommandException {
    return folder.relativize(new ComposeSearch(folder).find().orElseThrow()).toString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        OTHER,
        "services: [",
        "services: {runner: {environment: {LEADER_URL: leader, FOLLOWER_URLS: follower1}}}"
      })
  void onlyFolderWithALeaderAndFollowersIsTaken(String other) throws Exception {
    write("compose.yml", other);
    write("lab1/docker-compose.yml", other);
    write("lab4/docker-compose.yml", STORE);
    write("lab4/tests/compose.yml", STORE);
    assertThat(found()).isEqualTo("lab4");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        STORE,
        "services: {leader: {}, follower1: [",
        "include: [nodes.yml]",
        "services: {leader: {}, follower: {deploy: {replicas: 5}}}"
      })
  void storeWithAMistakeIsNotReplacedByAnother(String rival) throws Exception {
    write("lab1/compose.yml", OTHER);
    write("lab3/compose.yml", STORE);
    write("lab4/compose.yml", rival);
    assertThatThrownBy(this::found).hasMessageEndingWith("name one of [lab3, lab4]");
  }

  @Test
  void overrideMayAddTheFollowers() throws Exception {
    write("lab1/compose.yml", OTHER);
    write("lab4/compose.yml", "services: {leader: {build: ., ports: ['1:1']}}");
    write(
        "lab4/compose.override.yml",
        "services: {leader: {ports: !reset []}, follower1: {build: .}}");
    assertThat(found()).isEqualTo("lab4");
  }

  @Test
  void secondLeaderInAnInactiveProfileDoesNotHideTheStore() throws Exception {
    write("compose.yml", STORE.replace("}}", "}, leader-debug: {build: ., profiles: [debug]}}"));
    write("old/compose.yml", STORE);
    assertThat(found()).isEmpty();
  }

  @Test
  void linksOutOfTheFolderAreNotFollowed(@TempDir Path outside) throws Exception {
    Path store = Files.writeString(outside.resolve("compose.yml"), STORE);
    Files.createSymbolicLink(folder.resolve("docker-compose.cluster.yml"), store);
    Files.createSymbolicLink(folder.resolve("lab4"), outside);
    write("lab3/.env", "COMPOSE_FILE=" + store);
    assertThat(new ComposeSearch(folder).find()).isEmpty();
  }

  @Test
  void correctionsMayNameTheNodes() throws Exception {
    write("lab1/compose.yml", OTHER);
    write("lab4/compose.yml", "services: {a: {build: .}, b: {build: .}}");
    assertThatThrownBy(this::found).hasMessageContaining("none shows a leader");
    write("quorate.target", "leader = http://a:80");
    assertThat(found()).isEqualTo("lab4");
  }

  @Test
  void fileWithAnotherNameIsTakenOnlyIfNoUsualOneIsAStore() throws Exception {
    write("docker-compose.yml", OTHER);
    write("docker-compose.debug.yml", "services: {leader: {tty: true}, follower1: {tty: true}}");
    write("docker-compose.cluster.yml", STORE);
    assertThat(found()).isEqualTo("docker-compose.cluster.yml");

    write("docker-compose.test.yml", STORE);
    assertThatThrownBy(this::found).hasMessageContaining("set COMPOSE_FILE");
    write(".env", "COMPOSE_FILE=docker-compose.test.yml");
    assertThat(found()).isEmpty();
  }

  @Test
  void folderWithoutAComposeFileHasNoStore() throws Exception {
    write("notes.yml", STORE);
    assertThat(new ComposeSearch(folder).find()).isEmpty();
  }
}
