package io.quorate.replication;

import io.quorate.cluster.Settings;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.view.QuorumStatus;
import io.quorate.events.ClusterEvents;
import io.quorate.events.Detail;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.EventLog;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Records changes of the settings and the members. Followers record them, too, so that the events
 * outlive the leader. Runs on the core's loop.
 */
final class ConfigEvents {

  private static final int NANOS_DIGITS_OF_MILLI = 6;

  /**
   * What is compared.
   *
   * @param ofLeader has the settings that are not replicated; null on a follower
   */
  record Config(Membership members, QuorumStatus quorums, @Nullable Settings ofLeader) {}

  private final EventLog log;
  private @Nullable Config previous;
  private long previousMillis;

  ConfigEvents(EventLog log) {
    this.log = log;
  }

  /** Call this at every tick at which the node leads or follows. */
  void observe(Config current, long nowMillis) {
    // A follower that was away cannot tell when a change was made.
    boolean witnessed =
        current.ofLeader() != null || nowMillis - previousMillis <= ClusterEvents.RELATED_MILLIS;
    Config before = previous;
    if (before != null && witnessed && !current.equals(before)) {
      compareMembers(members(before.members()), members(current.members()));
      compareSettings(settings(before), settings(current));
    }
    previous = current;
    previousMillis = nowMillis;
  }

  private void compareMembers(Map<String, String> before, Map<String, String> after) {
    Set<String> names = new TreeSet<>(before.keySet());
    names.addAll(after.keySet());
    for (String name : names) {
      String from = before.getOrDefault(name, Event.ABSENT);
      String to = after.getOrDefault(name, Event.ABSENT);
      if (!from.equals(to)) {
        String change = after.containsKey(name) ? " became a " + to : " was removed";
        log.add(
            Event.of(EventKind.MEMBER_CHANGED, "member " + name + change)
                .with(Detail.MEMBER, name)
                .with(Detail.FROM, from)
                .with(Detail.TO, to));
      }
    }
  }

  private void compareSettings(Map<String, String> before, Map<String, String> after) {
    after.forEach(
        (name, to) -> {
          String from = before.get(name);
          if (from != null && !from.equals(to)) {
            log.add(
                Event.of(EventKind.SETTING_CHANGED, name + " changed from " + from + " to " + to)
                    .with(Detail.SETTING, name)
                    .with(Detail.FROM, from)
                    .with(Detail.TO, to));
          }
        });
  }

  private static Map<String, String> members(Membership members) {
    Map<String, String> roles = new HashMap<>();
    for (int node = 0; node < members.urls().size(); node++) {
      if (members.config().isVoterOrLearner(node)) {
        roles.put(
            Membership.name(members.urls().get(node)),
            node == members.config().learner() ? "learner" : "voter");
      }
    }
    return roles;
  }

  /** By their names in {@code /v1/config}. */
  private static Map<String, String> settings(Config config) {
    Membership members = config.members();
    QuorumStatus quorums = config.quorums();
    ZoneSettings zones = members.zoning().settings();
    Map<String, String> values = new LinkedHashMap<>();
    values.put("write_quorum", quorum(members.writeQuorum(), quorums.automaticDefault()));
    values.put(
        "min_write_quorum", quorum(quorums.minimum(), quorums.mode() != QuorumPolicy.Mode.FIXED));
    values.put("min_delay_ms", millis(members.minDelayNanos()));
    values.put("max_delay_ms", millis(members.maxDelayNanos()));
    values.put("write_zones", Integer.toString(zones.writeZones()));
    values.put("leader_zone", zones.leaderZone().isEmpty() ? "none" : zones.leaderZone());
    Settings ofLeader = config.ofLeader();
    if (ofLeader != null) {
      values.put("write_timeout_ms", millis(ofLeader.writeTimeoutNanos()));
      List<String> followers = members.others();
      for (int follower = 0; follower < followers.size(); follower++) {
        values.put(
            "delay of " + Membership.name(followers.get(follower)),
            delay(ofLeader.delayOverrides().get(follower)));
      }
    }
    return values;
  }

  private static String quorum(int followers, boolean automatic) {
    return followers + (automatic ? " (auto)" : "");
  }

  private static String delay(Settings.@Nullable Delay override) {
    return override == null
        ? "default"
        : millis(override.minNanos()) + "-" + millis(override.maxNanos()) + " ms";
  }

  private static String millis(long nanos) {
    return BigDecimal.valueOf(nanos, NANOS_DIGITS_OF_MILLI).stripTrailingZeros().toPlainString();
  }
}
