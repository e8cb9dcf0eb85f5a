package io.quorate.core.handle;

import io.quorate.core.view.FollowerView;
import io.quorate.core.view.Regression;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a leader knows about its followers. */
public interface FollowersHandle {

  int size();

  int sizeWithLearner();

  long voterMask();

  long connectedMask(long nowNanos);

  boolean isConnected(int follower, long nowNanos);

  boolean isStreaming(int follower, long nowNanos);

  boolean hasAcknowledged(int follower, long version);

  @Nullable Regression regression(int follower);

  List<FollowerView> views(long nowNanos);
}
