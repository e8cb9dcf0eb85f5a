package io.quorate.peer.convergence;

import io.quorate.core.compare.DifferingKeys;
import io.quorate.core.data.Key;
import io.quorate.core.data.Plural;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One node's difference, for operators.
 *
 * @param from what the node differs from
 * @param keys empty if they are not known
 */
public record Divergence(String nodeId, String from, DifferingKeys keys) {

  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  public static Divergence fromMajority(String nodeId, DifferingKeys keys) {
    return new Divergence(nodeId, "the majority", keys);
  }

  /** A description for readers who may not see keys. */
  public String withoutKeys() {
    return nodeId
        + " differs from "
        + from
        + (keys.isEmpty() ? "" : " in " + Plural.of(keys.count(), "key"));
  }

  public String withKeys() {
    if (keys.isEmpty()) {
      return withoutKeys();
    }
    String names = keys.first().stream().map(Divergence::quote).collect(Collectors.joining(", "));
    return withoutKeys() + (keys.count() > keys.first().size() ? ", first " : ": ") + names;
  }

  /** A key must not break a line of the log, or control a terminal. */
  private static String quote(Key key) {
    String printable =
        UNPRINTABLE
            .matcher(key.toString())
            .replaceAll(match -> URLEncoder.encode(match.group(), StandardCharsets.UTF_8));
    return "\"" + printable + "\"";
  }
}
