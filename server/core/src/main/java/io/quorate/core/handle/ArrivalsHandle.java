package io.quorate.core.handle;

import io.quorate.core.data.Key;
import io.quorate.core.view.ArrivalCounts;
import java.util.List;

/** The order in which writes arrived while this node was a follower. */
public interface ArrivalsHandle {

  ArrivalCounts counts();

  List<Key> overtakenKeys();
}
