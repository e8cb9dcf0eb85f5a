package io.quorate.replication;

import io.quorate.replication.api.HealthProblem;
import io.quorate.replication.api.Replica;
import java.util.List;
import java.util.Optional;

/** The copy of the core's role that HTTP threads read. The core's loop keeps it current. */
sealed interface PublishedRole extends Replica permits LeaderFacade, FollowerFacade {

  /** Why the node is not ready, the most informative first. Any thread may call. */
  List<HealthProblem> readinessProblems();

  @Override
  default Optional<String> notReadyReason() {
    return readinessProblems().stream().findFirst().map(HealthProblem::text);
  }
}
