package io.quorate.core.view;

import io.quorate.core.data.ZoneSettings;
import java.util.List;

/**
 * An immutable view of a cluster's zones.
 *
 * @param all the zones that have a voter, in the order of their names
 */
public record ZoneStatus(ZoneSettings settings, List<Zone> all) {

  public static final ZoneStatus NONE = new ZoneStatus(ZoneSettings.NONE, List.of());

  /**
   * One zone.
   *
   * @param available its voters that are connected, have entered the leader's epoch and do not lag,
   *     the leader included
   */
  public record Zone(String name, boolean hasLeader, int available) {}

  public ZoneStatus {
    all = List.copyOf(all);
  }

  /** How many zones have an available voter. */
  int available() {
    return (int) all.stream().filter(zone -> zone.available > 0).count();
  }

  boolean sufficeWithout(Zone lost) {
    return settings.writeZones() <= Math.max(1, available() - (lost.available > 0 ? 1 : 0));
  }

  /** How many nodes may fail before too few zones are left; -1 if too few are left already. */
  int failures() {
    if (settings.writeZones() == 1) {
      return Integer.MAX_VALUE;
    }
    int fatalZones = Math.max(0, all.size() - settings.writeZones() + 1);
    return all.stream().mapToInt(Zone::available).sorted().limit(fatalZones).sum() - 1;
  }
}
