package io.quorate.core.replicate;

import io.quorate.core.data.Membership;
import io.quorate.core.data.Zoning;
import io.quorate.core.handle.ZonesHandle;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.ZoneStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The zones of a leader and its followers. Only labelled voters count for a zone. In a set of
 * followers, bit f stands for follower f.
 */
public final class Zones implements ZonesHandle {

  private final NodeState state;
  private final List<FollowerProgress> followers;
  private final String own;

  /** By follower: what its current process has reported or, until then, its stored label. */
  private final List<String> labels;

  /** The followers that have replied to this leader. */
  private long reported;

  /** The voters of each zone other than the leader's. Derived from {@link #labels}. */
  private long[] otherZones = {};

  Zones(NodeState state, List<FollowerProgress> followers, String own) {
    this.state = state;
    this.followers = followers;
    this.own = own;
    Membership members = state.membership();
    this.labels =
        new ArrayList<>(
            members == null
                ? Collections.nCopies(followers.size(), "")
                : members.zoning().zonesOf(members.others()));
    onRelabelled();
  }

  /**
   * Records the zone in a follower's reply. The acknowledgements of its earlier process, which may
   * have run elsewhere, must have been withdrawn.
   */
  void record(int follower, @Nullable String zone) {
    reported |= 1L << follower;
    String label = zone == null ? "" : zone;
    if (!label.equals(labels.set(follower, label))) {
      onRelabelled();
    }
  }

  private void onRelabelled() {
    Map<String, Long> voters = votersByZone();
    voters.remove(own);
    otherZones = voters.values().stream().mapToLong(Long::longValue).toArray();
    Membership members = state.membership();
    if (members != null && !members.isRemoved()) {
      List<String> all = new ArrayList<>(labels);
      all.add(members.self(), own);
      state.storeMembership(members.with(Zoning.of(state.zoneSettings(), members.urls(), all)));
    }
  }

  private Map<String, Long> votersByZone() {
    Map<String, Long> voters = new TreeMap<>(Map.of(own, 0L));
    for (FollowerProgress follower : followers) {
      if (follower.voter) {
        voters.merge(of(follower.index), 1L << follower.index, Long::sum);
      }
    }
    voters.remove("");
    return voters;
  }

  /** The leader's zone; empty if it has none. */
  public String own() {
    return own;
  }

  /** A follower's zone; empty if it has none, as far as is known. */
  @Override
  public String of(int follower) {
    return labels.get(follower);
  }

  /** In how many zones the leader and these followers are. At least 1, even without labels. */
  public int spannedBy(long holders) {
    return Math.max(1, labelledZones(holders));
  }

  private int labelledZones(long holders) {
    int zones = own.isEmpty() ? 0 : 1;
    for (long voters : otherZones) {
      zones += (voters & holders) != 0 ? 1 : 0;
    }
    return zones;
  }

  /** The most zones that a write may request. A voter that is still unknown may add one. */
  @Override
  public int possible() {
    int zones = labelledZones(~0L);
    for (int follower = 0; follower < followers.size(); follower++) {
      boolean unknown = (reported >> follower & 1) == 0 && of(follower).isEmpty();
      zones += unknown && followers.get(follower).voter ? 1 : 0;
    }
    return Math.max(1, zones);
  }

  /**
   * Why the default number of zones forbids the removal of this follower; null if it does not.
   *
   * @param addedZone the zone of the node that replaces the follower; empty for none
   */
  public @Nullable String removalRejection(int follower, String addedZone) {
    Map<String, Long> voters = votersByZone();
    String zone = of(follower);
    boolean isLast = !zone.equals(own) && voters.getOrDefault(zone, 0L) == 1L << follower;
    boolean replaced =
        addedZone.equals(zone) || (!addedZone.isEmpty() && !voters.containsKey(addedZone));
    int needed = state.zoneSettings().writeZones();
    return isLast && !replaced && needed > 1 && voters.size() <= needed
        ? followers.get(follower).name
            + " is the last node of zone "
            + zone
            + ", and writes need "
            + needed
            + " zones: add a node there first, or lower write_zones"
        : null;
  }

  /**
   * Whether the writes would be in enough zones without this voter: in two, or as many as the
   * default requires, unless fewer zones remain. A learner counts, because it replaces the voter.
   *
   * @param isCurrent whether a follower has the writes
   */
  public boolean sufficeWithout(int voter, IntPredicate isCurrent) {
    if (of(voter).isEmpty() || of(voter).equals(own)) {
      return true;
    }
    Map<String, Boolean> hasCopy = new TreeMap<>(Map.of(own, true));
    for (FollowerProgress follower : followers) {
      if (follower.index != voter && !follower.leaving) {
        hasCopy.merge(of(follower.index), isCurrent.test(follower.index), Boolean::logicalOr);
      }
    }
    hasCopy.remove("");
    int needed = Math.min(Math.max(2, state.zoneSettings().writeZones()), hasCopy.size());
    return Collections.frequency(hasCopy.values(), true) >= needed;
  }

  ZoneStatus status(long available) {
    List<ZoneStatus.Zone> zones = new ArrayList<>();
    votersByZone()
        .forEach(
            (name, voters) -> {
              boolean hasLeader = name.equals(own);
              zones.add(
                  new ZoneStatus.Zone(
                      name, hasLeader, Long.bitCount(voters & available) + (hasLeader ? 1 : 0)));
            });
    return new ZoneStatus(state.zoneSettings(), zones);
  }
}
