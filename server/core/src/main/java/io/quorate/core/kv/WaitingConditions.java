package io.quorate.core.kv;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import org.jspecify.annotations.Nullable;

/** What the writes that wait for their conditions are waiting for. */
public interface WaitingConditions {

  /** While no write waits. */
  WaitingConditions NONE =
      new WaitingConditions() {
        @Override
        public boolean isEmpty() {
          return true;
        }

        @Override
        public boolean isLinked(Key key) {
          return false;
        }

        @Override
        public boolean mayBeMetBy(Key key, byte @Nullable [] value, Revision revision) {
          return false;
        }
      };

  boolean isEmpty();

  /** Whether a waiting write names this key and another one, each as an item or as a lease. */
  boolean isLinked(Key key);

  /**
   * Whether this write could make it the turn of a waiting one. False is certain.
   *
   * @param value null for a delete
   */
  boolean mayBeMetBy(Key key, byte @Nullable [] value, Revision revision);
}
