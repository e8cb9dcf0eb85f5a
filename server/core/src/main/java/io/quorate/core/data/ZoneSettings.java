package io.quorate.core.data;

import java.util.regex.Pattern;

/**
 * What a cluster does with its zones.
 *
 * @param writeZones in how many zones a write must be persisted unless it specifies a number. 1
 *     requires nothing, not even a label
 * @param leaderZone the zone to which the leadership moves; empty for none
 */
public record ZoneSettings(int writeZones, String leaderZone) {

  public static final ZoneSettings NONE = new ZoneSettings(1, "");

  /** One for each node of the largest cluster. */
  public static final int MAX_ZONES = Long.SIZE;

  /** Describes the texts that {@link #isName} accepts. */
  public static final String NAMES = "1 to 63 letters, digits and ._-";

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,63}");

  public static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }
}
