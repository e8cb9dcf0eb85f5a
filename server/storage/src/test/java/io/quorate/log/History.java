package io.quorate.log;

import io.quorate.core.data.Journal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** All journal calls that recovery may still find. */
public final class History {

  private record Call(long end, Consumer<Journal> call) {}

  private final List<Call> calls = new ArrayList<>();

  void add(long end, Consumer<Journal> call) {
    calls.add(new Call(end, call));
  }

  /** The state after all calls up to the position. */
  public StateModel through(long position) {
    StateModel state = new StateModel();
    calls.stream().filter(one -> one.end() <= position).forEach(one -> one.call().accept(state));
    return state;
  }

  /** Forgets all calls after the position, which are lost for good. */
  void cut(long position) {
    calls.removeIf(one -> one.end() > position);
  }

  public boolean hasEnd(long position) {
    return position == 0 || calls.stream().anyMatch(one -> one.end() == position);
  }
}
