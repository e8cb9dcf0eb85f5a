package io.quorate.replication.api;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** The members of the cluster and their names, also while there is no leader. Thread-safe. */
public interface MemberDirectory {

  /** The members in their stored order. A node that is no member lists only itself. */
  CompletionStage<List<KnownMember>> list();

  /** Remembers the names that another member has reported, for when it no longer responds. */
  void remember(KnownMember member);
}
