package io.quorate.charts;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The delay that is injected on the link to each follower.
 *
 * @param example the name of the illustrative example that the delays come from; null for a user's
 *     own
 * @param links one for each follower
 */
public record Topology(@Nullable String example, List<Link> links) {

  /**
   * The bounds of a uniformly distributed delay, milliseconds.
   *
   * @param crossing what a quorum that needs this link has to do, such as "cross the ocean"; null
   *     if unknown
   */
  public record Link(double minMs, double maxMs, @Nullable String crossing) {

    /** Refuses bounds in the wrong order. */
    public Link {
      if (!(0 <= minMs && minMs <= maxMs)) {
        throw new IllegalArgumentException("delay from " + minMs + " to " + maxMs);
      }
    }

    public Link(double minMs, double maxMs) {
      this(minMs, maxMs, null);
    }

    /** Such as "0.1 to 1 ms". */
    public String range() {
      return Numbers.plain(minMs) + (minMs == maxMs ? "" : " to " + Numbers.plain(maxMs)) + " ms";
    }
  }

  public Topology {
    links = List.copyOf(links);
  }

  /** The same delay on every link. */
  public static Topology uniform(int followers, double minMs, double maxMs) {
    return new Topology(null, Collections.nCopies(followers, new Link(minMs, maxMs)));
  }

  public int followers() {
    return links.size();
  }

  /** The shortest delay of any link. */
  public double minMs() {
    return links.stream().mapToDouble(Link::minMs).min().orElse(0);
  }

  /** The longest delay of any link. */
  public double maxMs() {
    return links.stream().mapToDouble(Link::maxMs).max().orElse(0);
  }

  public boolean isUniform() {
    return groups().size() <= 1;
  }

  /** The links by rising mean delay. */
  public List<Link> fastestFirst() {
    return links.stream()
        .sorted(Comparator.comparingDouble(link -> link.minMs() + link.maxMs()))
        .toList();
  }

  /** How many followers have each link, the fastest first. */
  public Map<Link, Integer> groups() {
    Map<Link, Integer> groups = new LinkedHashMap<>();
    fastestFirst().forEach(link -> groups.merge(link, 1, Integer::sum));
    return groups;
  }

  /** Such as "0.5 to 1.5 ms on 2 links, 76 to 82 ms on 3 links". */
  public String describe() {
    if (isUniform()) {
      return new Link(minMs(), maxMs()).range() + " on every link";
    }
    String ranges =
        groups().entrySet().stream()
            .map(
                group ->
                    group.getKey().range()
                        + " on "
                        + group.getValue()
                        + (group.getValue() == 1 ? " link" : " links"))
            .collect(Collectors.joining(", "));
    return example == null ? ranges : ranges + " (" + example + ", illustrative)";
  }
}
