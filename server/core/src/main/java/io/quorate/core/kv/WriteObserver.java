package io.quorate.core.kv;

import io.quorate.core.data.Mutation;
import java.util.List;

/**
 * Sees the writes of one leadership, and has no influence on them. Each appended write later
 * becomes visible or is abandoned. All methods run on the leader's thread, and must not call the
 * leader.
 */
public interface WriteObserver {
  WriteObserver NONE = new WriteObserver() {};

  /**
   * A request has its versions, and is about to be replicated.
   *
   * @param request resolved, so that its {@link WriteRequest#writes} correspond to the mutations
   */
  default void onAppended(WriteRequest request, List<Mutation> mutations) {}

  /** The same for the deletes of expired values. */
  default void onExpired(List<Mutation> deletes) {}

  /** Confirmed reads show the write from now on. */
  default void onVisible(List<Mutation> mutations) {}

  /** The leadership has ended, and the next one may or may not keep the write. */
  default void onAbandoned(List<Mutation> mutations) {}
}
