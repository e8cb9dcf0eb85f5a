package io.quorate.core.data;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The zones of a {@link Membership}.
 *
 * @param labels the last known zone of each labelled node, by URL. A leader thus knows the zones of
 *     nodes that are down. An acknowledgement counts only for the zone that its own process reports
 */
public record Zoning(ZoneSettings settings, Map<String, String> labels) {

  public static final Zoning NONE = new Zoning(ZoneSettings.NONE, Map.of());

  public Zoning {
    labels = Map.copyOf(labels);
  }

  /** Pairs each URL with the zone at the same index, which is empty for an unlabelled node. */
  public static Zoning of(ZoneSettings settings, List<String> urls, List<String> zones) {
    Map<String, String> labels = new HashMap<>();
    for (int node = 0; node < zones.size(); node++) {
      if (!zones.get(node).isEmpty()) {
        labels.put(urls.get(node), zones.get(node));
      }
    }
    return new Zoning(settings, labels);
  }

  /** The zone of each of these nodes; empty for an unlabelled one. */
  public List<String> zonesOf(List<String> urls) {
    return urls.stream().map(url -> labels.getOrDefault(url, "")).toList();
  }

  /** A copy without the labels of other nodes than these. */
  public Zoning restrictedTo(List<String> urls) {
    return of(settings, urls, zonesOf(urls));
  }
}
