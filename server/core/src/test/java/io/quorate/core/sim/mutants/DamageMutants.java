package io.quorate.core.sim.mutants;

import io.quorate.mutant.Mutant;
import java.util.List;
import java.util.stream.Stream;

/** The mutants whose damage the oracle must find without the checks of the rules. */
public final class DamageMutants {

  private DamageMutants() {}

  public static List<Mutant> all() {
    return Stream.of(
            ReplicationMutants.all(),
            LeadershipMutants.all(),
            MembershipMutants.all(),
            AvailabilityMutants.all(),
            FeedMutants.all(),
            GraceMutants.all(),
            LagMutants.all(),
            LeaseMutants.all(),
            ListMutants.all(),
            PipelineMutants.all(),
            ReadMutants.all(),
            SequenceMutants.all(),
            SlowMutants.all(),
            TransactionMutants.all(),
            WaitMutants.all(),
            WriteMutants.all(),
            ZoneMutants.all())
        .flatMap(List::stream)
        .toList();
  }
}
