package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.data.Key;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A comment after a setting never becomes part of a value that a node uses. */
final class InlineCommentTest {

  /** A valid value of each variable whose default is not one. */
  private static String valueOf(Variable variable) {
    return switch (variable) {
      case NODE_URL, FOLLOWER_URLS, SPARE_FOR, ALLOWED_ORIGINS -> "http://a:1";
      case ADVERTISE_URL -> "http://a:1/path";
      case CLUSTER_URLS -> "http://a:1,http://b:1";
      case NODE_ID -> "a:1";
      case FAILOVER -> "manual";
      case TLS -> "off";
      case UNSECURED_START -> "warn";
      default ->
          variable.defaultValue.matches("(?!none)[a-z0-9.]+") ? variable.defaultValue : "1000000";
    };
  }

  /**
   * The cluster's token is checked when it is loaded, by a message that does not quote it. An
   * unknown log level gets a warning. The audited prefixes may have a comment.
   */
  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"CLUSTER_TOKEN", "LOG_LEVEL", "AUDIT_PREFIXES"})
  void everyVariableRefusesAComment(Variable variable) {
    Map<String, String> variables = new HashMap<>(Map.of("ROLE", "leader", "DATA_DIR", "data"));
    variables.put(variable.name(), valueOf(variable) + " # a note");
    assertThatThrownBy(() -> NodeConfig.read(new Environment(variables)))
        .hasMessageStartingWith(variable + ": got")
        .hasMessageContaining(InlineComment.REMEDY);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "data # note",
        "data\t#note",
        "data ; note",
        "data# note",
        "data/ # see /etc/x",
        "#none"
      })
  void newPathWithACommentIsDetected(String path) {
    assertThat(InlineComment.isIn(Path.of(path))).isTrue();
  }

  @Test
  void pathMayContainANumberSign(@TempDir Path directory) throws Exception {
    Path disk = directory.resolve("disk #2");
    assertThat(InlineComment.isIn(disk.resolve("data"))).isTrue();
    Files.createDirectory(disk);
    assertThat(InlineComment.isIn(disk)).isFalse();
    assertThat(InlineComment.isIn(disk.resolve("data"))).isFalse();
    assertThat(InlineComment.isIn(directory.resolve("c#/#1/my data"))).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "config/ locks/ | locks/a",
        "config/ , locks/ | locks/a",
        "config/,locks/ # no other | locks/a",
        "locks/# no other | locks/a",
        "order #1/,locks/ | locks/a",
        "#1 a/ | #1 a/b",
        "two words/ | two words/a",
        "#tags/, c#/ | #tags/a",
        "config/, #tags/ | #tags/a",
        "a%20%23b/ | a #b/c"
      })
  void auditedPrefixesMayContainSpacesAndNumberSigns(String prefixes, String key) throws Exception {
    var audited =
        AccessVariables.auditPrefixes(new Environment(Map.of("AUDIT_PREFIXES", prefixes)));
    assertThat(audited.covers(Key.of(key))).isTrue();
    assertThat(audited.covers(Key.of("other"))).isFalse();
  }
}
