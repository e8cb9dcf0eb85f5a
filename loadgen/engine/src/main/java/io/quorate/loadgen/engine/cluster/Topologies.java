package io.quorate.loadgen.engine.cluster;

import io.quorate.charts.Topology;
import io.quorate.command.CommandException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Parses {@code --topology}: the name of an example, or a delay range and an optional zone for each
 * follower.
 */
public final class Topologies {

  public static final String FLAG = "--topology";

  /** The names of the examples, for help texts. */
  public static final String NAMES = "three-zones, two-continents, one-slow-follower";

  private static final String NUMBER = "(\\d{1,5}(?:\\.\\d{1,6})?)";
  private static final Pattern RANGE =
      Pattern.compile("(?:([1-9]\\d?)x)?" + NUMBER + "(?:-" + NUMBER + ")?(?:ms)?");

  private static final Pattern ZONE = Pattern.compile("[A-Za-z0-9._-]{1,63}");

  /** The zone of the leader and of the followers that name none, if any follower names one. */
  private static final String LEADER_ZONE = "local";

  /** A comma that can only separate followers: beside a space, or after the unit. */
  private static final Pattern SEPARATOR = Pattern.compile("\\s,|,\\s|(?<=ms),");

  /** No delay is typed with a leading zero, so the commas in 0,05 and 1,000 are inside a number. */
  private static final Pattern COMMA_BEFORE_ZERO = Pattern.compile("\\d,0\\d");

  private Topologies() {}

  /** Parses a name, or ranges in milliseconds such as {@code 2x0.5-1.5,80@west}. */
  public static Topology parse(String text, int maxFollowers) throws CommandException {
    return switch (text) {
      case "three-zones" ->
          example(
                  text,
                  1,
                  new Topology.Link(0.1, 0.3),
                  new Topology.Link(1, 2, "leave the leader's zone"))
              .withZones(List.of("a", "a", "b", "b", "c", "c"));
      case "two-continents" ->
          example(
                  text,
                  2,
                  new Topology.Link(0.5, 1.5),
                  new Topology.Link(76, 84, "cross the ocean"))
              .withZones(List.of("europe", "europe", "europe", "america", "america", "america"));
      case "one-slow-follower" ->
          example(
                  text,
                  4,
                  new Topology.Link(0.5, 1.5),
                  new Topology.Link(20, 40, "wait for the slow follower"))
              .withZones(List.of("a", "a", "a", "b", "b", "c"));
      default -> ranges(text, maxFollowers);
    };
  }

  /** Five followers, of which some are near the leader. */
  private static Topology example(
      String name, int nearFollowers, Topology.Link near, Topology.Link far) {
    return new Topology(
        name,
        IntStream.range(0, 5).mapToObj(follower -> follower < nearFollowers ? near : far).toList());
  }

  /** Whether the text has two kinds of commas, as {@code 0,5, 80} does, or digits such as 0,05. */
  private static boolean hasCommaInNumber(String text) {
    String[] parts = SEPARATOR.split(text, -1);
    return COMMA_BEFORE_ZERO.matcher(text).find()
        || (parts.length > 1
            && Arrays.stream(parts)
                .filter(part -> part.contains(","))
                .anyMatch(part -> RANGE.matcher(part.strip().replace(',', '.')).matches()));
  }

  private static Topology ranges(String text, int maxFollowers) throws CommandException {
    if (hasCommaInNumber(text.replaceAll("@[^,\\s]*", "@"))) {
      throw CommandException.flag(
          FLAG,
          text,
          "decimal points, and commas only between followers, all spaced alike, such as 0.5,80");
    }
    List<Topology.Link> links = new ArrayList<>();
    List<String> zones = new ArrayList<>(List.of(LEADER_ZONE));
    for (String part : text.split(",", -1)) {
      String[] delayAndZone = part.strip().split("@", 2);
      String zone = delayAndZone.length == 1 ? LEADER_ZONE : delayAndZone[1];
      if (!ZONE.matcher(zone).matches()) {
        throw CommandException.flag(
            FLAG,
            text,
            "a zone of 1 to 63 letters, digits and ._- after each @, such as 1,2x80@west");
      }
      Matcher range = RANGE.matcher(delayAndZone[0]);
      if (!range.matches()) {
        throw CommandException.flag(
            FLAG,
            text,
            NAMES
                + ", or a delay in ms for each follower, such as 0.5-1.5,0.5-1.5,80 or 2x0.5-1.5,3x76-84");
      }
      double minMs = Double.parseDouble(range.group(2));
      double maxMs = range.group(3) == null ? minMs : Double.parseDouble(range.group(3));
      if (minMs > maxMs || maxMs > DelayRange.MAX_MS) {
        throw CommandException.flag(
            FLAG,
            text,
            "ranges from the shorter delay to the longer one, up to "
                + (long) DelayRange.MAX_MS
                + " ms, with decimal points, such as 0.5-1.5");
      }
      int count = range.group(1) == null ? 1 : Integer.parseInt(range.group(1));
      links.addAll(Collections.nCopies(count, new Topology.Link(minMs, maxMs)));
      zones.addAll(Collections.nCopies(count, zone));
    }
    if (links.size() > maxFollowers) {
      throw CommandException.flag(FLAG, text, "delays for at most " + maxFollowers + " followers");
    }
    return new Topology(null, links).withZones(text.contains("@") ? zones : List.of());
  }
}
