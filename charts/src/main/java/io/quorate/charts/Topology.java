package io.quorate.charts;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.quorate.charts.json.Expect;
import io.quorate.charts.json.MayBeAbsent;
import io.quorate.charts.json.Min;
import io.quorate.charts.json.Unit;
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
@Unit("milliseconds")
@JsonPropertyOrder({"followers", "min_delay_ms", "max_delay_ms"})
public record Topology(
    @JsonProperty("topology") @Nullable String example,
    @JsonProperty("link_delays") List<Link> links) {

  /** More than any cluster has; a file with more was written by hand. */
  public static final int MAX_FOLLOWERS = 10_000;

  /**
   * The bounds of a uniformly distributed delay, milliseconds.
   *
   * @param crossing what a quorum that needs this link has to do, such as "cross the ocean"; null
   *     if unknown
   */
  @Unit("milliseconds")
  public record Link(
      @JsonProperty("min_delay_ms") double minMs,
      @JsonProperty("max_delay_ms") double maxMs,
      @MayBeAbsent @Nullable String crossing) {

    /** Refuses bounds in the wrong order. */
    public Link {
      Expect.that(0 <= minMs, "/min_delay_ms", "0 or more");
      Expect.that(minMs <= maxMs, "/max_delay_ms", "min_delay_ms, " + minMs + ", or more");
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

  /** Reads the fields of a sweep's settings. Older files have one delay for all links. */
  @JsonCreator
  static Topology of(
      @JsonProperty("followers") @Min(1) int followers,
      @JsonProperty("min_delay_ms") double minMs,
      @JsonProperty("max_delay_ms") double maxMs,
      @JsonProperty("topology") @MayBeAbsent @Nullable String example,
      @JsonProperty("link_delays") @MayBeAbsent @Nullable List<Link> links) {
    Expect.inRange("/followers", followers, 1, MAX_FOLLOWERS);
    Topology uniform = uniform(followers, minMs, maxMs);
    String expected = "one delay for each of the " + followers + " followers";
    Expect.that(links == null || links.size() == followers, "/link_delays", expected);
    return links == null ? uniform : new Topology(example, links);
  }

  /** The same delay on every link. */
  public static Topology uniform(int followers, double minMs, double maxMs) {
    return new Topology(null, Collections.nCopies(followers, new Link(minMs, maxMs)));
  }

  @JsonProperty
  public int followers() {
    return links.size();
  }

  /** The shortest delay of any link. */
  @JsonProperty("min_delay_ms")
  public double minMs() {
    return links.stream().mapToDouble(Link::minMs).min().orElse(0);
  }

  /** The longest delay of any link. */
  @JsonProperty("max_delay_ms")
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
