package io.quorate.core.handle;

import io.quorate.core.state.Tally;
import io.quorate.core.view.ElectionCause;
import io.quorate.core.view.PreVoteStatus;
import org.jspecify.annotations.Nullable;

/** An election that this node runs. */
public interface ElectionHandle {

  ElectionCause cause();

  boolean isWon();

  boolean isFounding();

  boolean isProbingTakeover();

  boolean isWithoutQuorum();

  @Nullable PreVoteStatus preVoteStatus();

  String reason();

  Tally votes();
}
