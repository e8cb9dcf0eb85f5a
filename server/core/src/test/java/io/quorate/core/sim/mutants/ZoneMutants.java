package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of writes that wait for zones. */
final class ZoneMutants {

  private ZoneMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "a confirmation ignores zones",
            Invariant.ZONE_LOSS_SURVIVED,
            "Write.java",
            "&& zonesOf(holders) >= requiredZones",
            ""),
        Mutant.of(
            "the leader's zone counts twice",
            Invariant.ZONES_REACHED,
            "Zones.java",
            "voters.remove(own);",
            ""),
        Mutant.of(
            "unlabelled nodes count as a zone",
            Invariant.ZONES_REACHED,
            "Zones.java",
            "voters.remove(\"\");",
            ""),
        Mutant.of(
            "a retry ignores zones",
            Invariant.ZONES_REACHED,
            "Retries.java",
            "this.zones = request.zones();",
            "this.zones = 1;"));
  }
}
