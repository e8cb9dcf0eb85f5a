package io.quorate.core.handle;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Revision;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Store;
import io.quorate.core.view.FaultTolerance;
import io.quorate.core.view.WriteReadiness;
import io.quorate.core.view.WriteView;
import org.jspecify.annotations.Nullable;

/** A leadership. Only the thread that owns the core may use it, or its parts. */
public interface LeaderHandle {

  boolean isServing();

  ServingState servingState();

  Leadership leadership();

  long lastVersion();

  long confirmedVersion();

  boolean hasConfirmed(Revision revision);

  @Nullable WriteView findWrite(Revision revision);

  Store store();

  void readClocks(long nowNanos);

  WriteReadiness writeReadiness(long nowNanos);

  boolean lacksOnlyLaggingFollowers(long nowNanos);

  FaultTolerance faultTolerance(long nowNanos);

  WritesHandle writes();

  ReplicatorHandle replicator();

  FollowersHandle followers();

  TargetsHandle targets();

  ZonesHandle zones();

  MinimumHandle minimum();

  ContactHandle contact();
}
