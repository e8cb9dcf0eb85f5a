package io.quorate.loadgen.grader.grade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What each container of a service may use, so that a runaway store does not take the grader's
 * machine with it.
 *
 * @param processes including threads
 */
record ContainerLimits(long memoryBytes, long processes) {
  /** Enough for a node that compiles itself when it starts, and uses a thread for each request. */
  private static final ContainerLimits MAXIMUM = new ContainerLimits(2L << 30, 4096);

  /** For the report, because a process that the kernel kills leaves no error in the log. */
  static final String NOTE =
      "Each container gets at most "
          + (MAXIMUM.memoryBytes >> 30)
          + " GiB of memory, and "
          + MAXIMUM.processes
          + " processes and threads. A process that needs more memory is killed without a message.";

  /** A number with an optional binary unit. Compose 2 prints bytes, and Compose 1 the unit. */
  private static final Pattern AMOUNT = Pattern.compile("(\\d+(?:\\.\\d+)?) ?(?:([kmgt])i?)?b?");

  private static final String UNITS = "kmgt";

  /** The maximum, or the service's own limits where those are lower. */
  static ContainerLimits of(JsonNode service) {
    JsonNode deployed = service.at("/deploy/resources/limits");
    return new ContainerLimits(
        Math.min(
            atMost(MAXIMUM.memoryBytes, service.path("mem_limit")),
            atMost(MAXIMUM.memoryBytes, deployed.path("memory"))),
        Math.min(
            atMost(MAXIMUM.processes, service.path("pids_limit")),
            atMost(MAXIMUM.processes, deployed.path("pids"))));
  }

  /** Docker takes 0 and -1 for no limit. */
  private static long atMost(long maximum, JsonNode requested) {
    Matcher parts = AMOUNT.matcher(requested.asText().toLowerCase(Locale.ROOT));
    if (!parts.matches()) {
      return maximum;
    }
    int exponent = parts.group(2) == null ? 0 : UNITS.indexOf(parts.group(2)) + 1;
    long amount = (long) (Double.parseDouble(parts.group(1)) * Math.pow(1024, exponent));
    return amount == 0 ? maximum : Math.min(amount, maximum);
  }

  /** Replaces the service's own limits. */
  void applyTo(ObjectNode service) {
    // Compose refuses limits that differ between the two places.
    if (service.at("/deploy/resources") instanceof ObjectNode resources) {
      resources.remove("limits");
      // Docker refuses a reservation above the limit.
      if (resources.get("reservations") instanceof ObjectNode reservations) {
        reservations.remove("memory");
      }
    }
    service.put("mem_limit", Long.toString(memoryBytes));
    // This limits memory and swap together, so the container gets no swap.
    service.put("memswap_limit", Long.toString(memoryBytes));
    service.put("pids_limit", processes);
  }
}
