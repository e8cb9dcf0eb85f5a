package io.quorate.charts;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.quorate.charts.json.Expect;
import io.quorate.charts.json.MayBeAbsent;
import io.quorate.charts.json.Min;
import io.quorate.charts.json.Unit;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The delay of the link to each follower, and the zones of the nodes.
 *
 * @param example the name of the illustrative example that the delays come from; null for a user's
 *     own
 * @param links the injected delay of each follower
 * @param roundTripsMs what the network itself adds to each link; empty if negligible or unknown
 * @param zones the leader's zone, then each follower's, with "" for none; empty if no node has one
 */
@Unit("milliseconds")
@JsonPropertyOrder({"followers", "min_delay_ms", "max_delay_ms"})
public record Topology(
    @JsonProperty("topology") @Nullable String example,
    @JsonProperty("link_delays") List<Link> links,
    @JsonProperty("network_round_trips_ms") @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<Double> roundTripsMs,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> zones) {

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
    roundTripsMs = List.copyOf(roundTripsMs);
    zones = zones.stream().allMatch(String::isEmpty) ? List.of() : List.copyOf(zones);
    Expect.that(
        roundTripsMs.isEmpty() || roundTripsMs.size() == links.size(),
        "/network_round_trips_ms",
        "none, or one for each follower");
    Expect.that(
        zones.isEmpty() || zones.size() == links.size() + 1,
        "/zones",
        "none, or one for the leader and each follower");
  }

  /** Only injected delays, and no zones. */
  public Topology(@Nullable String example, List<Link> links) {
    this(example, links, List.of(), List.of());
  }

  /** Reads the fields of a sweep's settings. Older files have one delay for all links. */
  @JsonCreator
  static Topology of(
      @JsonProperty("followers") @Min(1) int followers,
      @JsonProperty("min_delay_ms") double minMs,
      @JsonProperty("max_delay_ms") double maxMs,
      @JsonProperty("topology") @MayBeAbsent @Nullable String example,
      @JsonProperty("link_delays") @MayBeAbsent @Nullable List<Link> links,
      @JsonProperty("network_round_trips_ms") @MayBeAbsent List<Double> roundTripsMs,
      @JsonProperty("zones") @MayBeAbsent List<String> zones) {
    Expect.inRange("/followers", followers, 1, MAX_FOLLOWERS);
    Topology uniform = uniform(followers, minMs, maxMs);
    String expected = "one delay for each of the " + followers + " followers";
    Expect.that(links == null || links.size() == followers, "/link_delays", expected);
    return (links == null ? uniform : new Topology(example, links))
        .withRoundTrips(roundTripsMs)
        .withZones(zones);
  }

  /** The same delay on every link. */
  public static Topology uniform(int followers, double minMs, double maxMs) {
    return new Topology(null, Collections.nCopies(followers, new Link(minMs, maxMs)));
  }

  public Topology withRoundTrips(List<Double> measuredMs) {
    return new Topology(example, links, measuredMs, zones);
  }

  public Topology withZones(List<String> names) {
    return new Topology(example, links, roundTripsMs, names);
  }

  /** Whether the network itself delays the links. */
  public boolean hasRealDelay() {
    return !roundTripsMs.isEmpty();
  }

  /** Whether two measured delays differ only by noise: by a tenth, or 0.2 ms. */
  public static boolean areSimilar(double oneMs, double otherMs) {
    return Math.abs(oneMs - otherMs) <= Math.max(0.2, Math.min(oneMs, otherMs) / 10);
  }

  /** The same network during a baseline. */
  public Topology withoutInjectedDelay() {
    return uniform(followers(), 0, 0).withRoundTrips(roundTripsMs).withZones(zones);
  }

  /** The links' whole delays, from the start of a write until its acknowledgement. */
  public Topology untilAcknowledged() {
    return plusRoundTrips(1);
  }

  /** The same until the write reaches the follower, if both directions take equally long. */
  public Topology untilReceived() {
    return plusRoundTrips(0.5);
  }

  private Topology plusRoundTrips(double share) {
    List<Link> sums = new ArrayList<>(links);
    for (int at = 0; at < roundTripsMs.size(); at++) {
      Link link = links.get(at);
      double networkMs = share * roundTripsMs.get(at);
      sums.set(
          at,
          new Link(
              decimalSum(link.minMs(), networkMs),
              decimalSum(link.maxMs(), networkMs),
              link.crossing()));
    }
    return new Topology(example, sums, List.of(), zones);
  }

  /** Sums are printed, so 0.1 + 0.2 must be 0.3. */
  private static double decimalSum(double one, double other) {
    return BigDecimal.valueOf(one).add(BigDecimal.valueOf(other)).doubleValue();
  }

  /** The zone of a node, where 0 is the leader; empty if it has none. */
  public String zone(int node) {
    return zones.isEmpty() ? "" : zones.get(node);
  }

  public int zoneCount() {
    return (int) zones.stream().filter(zone -> !zone.isEmpty()).distinct().count();
  }

  @JsonProperty
  public int followers() {
    return links.size();
  }

  /** The shortest injected delay of any link. */
  @JsonProperty("min_delay_ms")
  public double minMs() {
    return links.stream().mapToDouble(Link::minMs).min().orElse(0);
  }

  /** The longest injected delay of any link. */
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
            .map(group -> group.getKey().range() + " on " + Numbers.count(group.getValue(), "link"))
            .collect(Collectors.joining(", "));
    return example == null ? ranges : ranges + " (" + example + ", illustrative)";
  }

  /** Such as "20.1, 80 ms". */
  public String describeRoundTrips() {
    return hasRealDelay()
        ? roundTripsMs.stream().map(Numbers::plain).collect(Collectors.joining(", ", "", " ms"))
        : "none measured";
  }

  /** Such as "leader in a, followers in a, b, b". */
  public String describeZones() {
    List<String> names = zones.stream().map(zone -> zone.isEmpty() ? "no zone" : zone).toList();
    return names.isEmpty()
        ? "none"
        : "leader in "
            + names.get(0)
            + ", followers in "
            + String.join(", ", names.subList(1, names.size()));
  }

  /** What predictions are computed from, to follow "predicted from". */
  public String predictionBasis() {
    if (!hasRealDelay()) {
      return "the injected delay";
    }
    return "the links' measured round trips" + (maxMs() > 0 ? " plus the injected delay" : "");
  }
}
