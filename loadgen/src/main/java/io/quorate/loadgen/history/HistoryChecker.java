package io.quorate.loadgen.history;

import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the promises that a history breaks, in time {@code n log n}.
 *
 * <p>Versions are compared together with their epochs, so they are totally ordered across
 * leaderships.
 *
 * <p>In general it is hard to decide whether a history is linearizable, because all orders have to
 * be tried. Here only one order is left, that of the <em>versions</em>: every acknowledged write
 * reports its version, and every read the version that it saw. So each operation on a key has a
 * position: a write at its version, a read directly after the write that it saw. Sorted by
 * position, and by time within a position, the operations are a legal history of one register, in
 * which every read returns the last write. They took effect in this order exactly if no operation
 * is ordered after one that began after it had completed. To check that, it is enough to walk
 * through the history in the order of time and remember the highest position of all operations that
 * have completed: no later operation may have a lower position. Also, no read may complete before
 * its write begins. Each key is a register of its own; if each is linearizable, all of them
 * together are.
 *
 * <p>Where a response has no version, or the write was not confirmed:
 *
 * <ul>
 *   <li>A write that was not acknowledged may take effect at any time after its invocation, or
 *       never. It is treated as never completing, so it bounds nothing. If it was assigned a
 *       version, that is its position, whether or not it was seen: the version was assigned after
 *       everything that had completed before. If its version is unknown, it is the one at which a
 *       read returned its value. If no read did, it is left out.
 *   <li>A leader that does not know yet that it was replaced still assigns versions of its own
 *       epoch, which are below all of the newer one. If no confirmed read returns such a write, it
 *       has vanished with its epoch. Then it has no position, and its version only has to be above
 *       the completed operations of its own epoch. If a confirmed read returns it, it has a
 *       position like any other.
 *   <li>A read that finds nothing does not reveal which delete it saw. It gets the lowest position
 *       that it can have; {@link VersionOrder} explains why that is always right.
 *   <li>A delete of unknown version may have taken effect between any two writes that follow it.
 *       From its invocation on, reads of its key that find nothing prove nothing. Only here, and
 *       with writes that vanished, the checker accepts some histories that it could reject. It
 *       never rejects a correct one.
 * </ul>
 *
 * <p>The same walk, over the local reads of one key in one incarnation and epoch of one node,
 * checks that versions never go back there. {@link WriteIndex} compares every read with what was
 * written, {@link FinalStates} the final state of all nodes with what was confirmed.
 */
public final class HistoryChecker {

  private HistoryChecker() {}

  /**
   * Returns all violations; none if the history keeps every promise. An operation may be in
   * several.
   *
   * @throws IllegalArgumentException when a value was put to one key twice
   */
  public static List<Violation> violations(Collection<Operation> history) {
    List<Violation> violations = new ArrayList<>();
    WriteIndex origins = new WriteIndex(history, violations::add);
    for (List<Operation> keyOperations : groups(history, Operation::key)) {
      VersionOrder.ofConfirmed(
          keyOperations.stream().filter(HistoryChecker::isConfirmedOrder).toList(),
          origins,
          violations::add);
      checkIncarnations(keyOperations, origins, violations);
      FinalStates.check(keyOperations, origins, violations::add);
    }
    return violations;
  }

  private static void checkIncarnations(
      List<Operation> keyOperations, WriteIndex origins, List<Violation> violations) {
    List<Operation> deletes = keyOperations.stream().filter(Operation::mayDelete).toList();
    List<Operation> local = keyOperations.stream().filter(HistoryChecker::isLocal).toList();
    for (List<Operation> reads : groups(local, read -> List.of(read.node(), read.incarnation()))) {
      VersionOrder.ofIncarnation(reads, deletes, origins, violations::add);
    }
  }

  private static boolean isConfirmedOrder(Operation operation) {
    return operation.kind() == Kind.CONFIRMED_READ
        || (operation.isWrite() && operation.outcome() != Outcome.NOT_APPLIED);
  }

  private static boolean isLocal(Operation operation) {
    return operation.kind() == Kind.LOCAL_READ || operation.kind() == Kind.FINAL_READ;
  }

  private static <K> Collection<List<Operation>> groups(
      Collection<Operation> operations, Function<Operation, K> by) {
    Map<K, List<Operation>> groups =
        operations.stream()
            .collect(Collectors.groupingBy(by, LinkedHashMap::new, Collectors.toList()));
    return groups.values();
  }
}
