package io.quorate.core.sim.checks;

import io.quorate.core.data.Revision;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.kv.ReadOnlyBatch;
import io.quorate.core.kv.Results;
import io.quorate.core.leader.Leader;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.clients.TransactionClients;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Presence;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Checks strict serializability by executing the writes one by one on a model, each in the step in
 * which it becomes visible, and so between its request and its response. Each must find there what
 * it has read, and confirmed reads must equal the model. A write of a single key that was overtaken
 * counts as executed just before it was overwritten. An item of a list has no such excuse: it comes
 * after the earlier items, which must then be visible too.
 *
 * <p>An election executes the pending writes that survive, in version order. So no node may hold a
 * write whose source can still be lost.
 */
public final class SerializabilityCheck {

  /**
   * The read of one key by a write.
   *
   * @param source the newest write of the key at that time; null if there was none
   */
  public record Read(int key, @Nullable ClientWrite source) {

    @Nullable Revision revision() {
      return source == null || source.isDelete() ? null : source.revision;
    }

    byte @Nullable [] value() {
      return source == null ? null : source.value;
    }
  }

  /** The serial execution of one leadership. */
  private static final class Model {
    final Map<Integer, ClientWrite> written = new HashMap<>();

    /** The last mutations of the writes that are not executed yet, in version order. */
    final List<ClientWrite> open = new ArrayList<>();
  }

  private final Oracle oracle;
  final ApplicationCheck applications;
  private final Map<Ledger, Model> models = new HashMap<>();

  /**
   * Whether a violation is reported only at the end of the run. Otherwise no fault would get far
   * enough to show that the applications' checks work.
   */
  private final boolean reportsLate;

  private @Nullable InvariantViolation firstViolation;

  SerializabilityCheck(SimWorld world, Oracle oracle) {
    this.oracle = oracle;
    this.applications = new ApplicationCheck(world);
    this.reportsLate = world.randomFor("strict").nextInt(4) == 0;
  }

  private void report(InvariantViolation violation) {
    if (!reportsLate) {
      throw violation;
    }
    if (firstViolation == null) {
      firstViolation = violation;
    }
  }

  public void onRunEnded() {
    if (firstViolation != null) {
      throw firstViolation;
    }
  }

  private Model modelOf(Ledger ledger) {
    return models.computeIfAbsent(ledger, first -> new Model());
  }

  /** Records what a client's write reads, before it is added to the ledger. */
  void requested(ClientWrite last, List<Change> changes) {
    for (Change change : changes) {
      if (change.hasResult() || !change.condition().equals(Condition.NONE)) {
        Read read = read(last, oracle.keys.indexOf(change.key()));
        oracle.expiries.requireNotExpired(last.ledger, last, read.key());
        if (change.operation() instanceof Operation.Add add) {
          requireSum(last, read, add.amount());
        }
      }
      last.hasResults |= change.hasResult();
    }
  }

  /** Records any write, before it is added to the ledger. */
  void appended(ClientWrite last) {
    if (last.isExpiry) {
      read(last, last.key);
    }
    modelOf(last.ledger).open.add(last);
  }

  Read read(ClientWrite last, int key) {
    var read = new Read(key, oracle.expiries.newest(last.ledger, key));
    last.reads.add(read);
    return read;
  }

  private static void requireSum(ClientWrite last, Read read, long amount) {
    BigInteger sum =
        BigInteger.valueOf(TransactionClients.number(read.value())).add(BigInteger.valueOf(amount));
    if (!sum.equals(BigInteger.valueOf(sumOf(last, read.key())))) {
      throw new InvariantViolation(Invariant.RESULTS, last + " does not store " + sum);
    }
  }

  private static long sumOf(ClientWrite last, int key) {
    return TransactionClients.number(
        last.batch.stream().filter(write -> write.key == key).findAny().orElseThrow().value);
  }

  /**
   * Called when a leader recognizes a retry. The leader still has the results of an original that
   * is pending, or whose first attempt waits for its response.
   */
  public void retried(ClientRequest request) {
    Ledger ledger = oracle.ledgerOf(request.node);
    ClientWrite original = ledger == null ? null : oracle.idempotency.original(request, ledger);
    if (original != null
        && (!request.node.leader().hasConfirmed(original.revision)
            || original.isAwaitedByFirstAttempt())) {
      request.owedReads = original;
    }
  }

  /** Checks the results in a response. A retry that came too late may have only the sums. */
  public void responded(ClientRequest request, ClientWrite last, Results results) {
    boolean owed = request.owedReads == last;
    List<Long> sums = new ArrayList<>();
    Iterator<Results.Found> found = results.found().iterator();
    for (Change change : request.changes) {
      int key = oracle.keys.indexOf(change.key());
      if (change.hasSum()) {
        sums.add(sumOf(last, key));
      } else if (change.isQuery() && (found.hasNext() || !request.replayed || owed)) {
        if (!found.hasNext()) {
          throw new InvariantViolation(Invariant.RESULTS, request + " omits its checks and gets");
        }
        if (owed) {
          oracle.events().record(SimEvent.RETRY_OWED_READS);
        }
        Read read = last.reads.stream().filter(each -> each.key() == key).findAny().orElseThrow();
        requireFound(change, read, found.next());
      }
    }
    if (!sums.equals(results.sums())) {
      throw new InvariantViolation(
          Invariant.RESULTS, request + " returned " + results.sums() + ", not " + sums);
    }
    if (!sums.isEmpty() && last.ledger != oracle.ledgerOf(request.node)) {
      oracle.events().record(SimEvent.INHERITED_SUM_REPLAYED);
    }
  }

  private static void requireFound(Change change, Read expected, Results.Found found) {
    Entry entry = found.entry();
    byte[] value = change.operation() == Operation.Basic.GET ? expected.value() : null;
    if (!Objects.equals(expected.revision(), found.revision())
        || !Arrays.equals(value, entry == null ? null : entry.value())) {
      throw new InvariantViolation(
          Invariant.RESULTS, "found " + found.revision() + " for " + expected);
    }
  }

  /** Executes the writes that have become visible. */
  void observe(Leader leader, Ledger ledger) {
    Model model = modelOf(ledger);
    for (Iterator<ClientWrite> open = model.open.iterator(); open.hasNext(); ) {
      ClientWrite last = open.next();
      if (leader.hasConfirmed(last.revision)) {
        open.remove();
        last.batch.forEach(oracle::mayBeVisible); // records whether the write is stuck now
        execute(model, last);
        ledger.leader.world().tell(observer -> observer.onVisible(last));
      }
    }
  }

  private void execute(Model model, ClientWrite last) {
    for (Read read : last.reads) {
      ClientWrite own = ownSource(last, read);
      boolean found =
          last.isTransaction()
              ? model.written.get(read.key()) == own
              : own == null || !own.isTransaction() || own.last().executed;
      if (!found) {
        report(
            new InvariantViolation(
                Invariant.SERIALIZABLE,
                last + " made " + read + ", and follows " + model.written.get(read.key())));
      }
    }
    for (ClientWrite write : last.batch) {
      ClientWrite current = model.written.get(write.key);
      if (current == null || current.revision.compareTo(write.revision) < 0) {
        model.written.put(write.key, write);
      } else if (last.isTransaction()) {
        report(new InvariantViolation(Invariant.SERIALIZABLE, current + " overtook " + write));
      }
    }
    last.executed = true;
  }

  /** The source of the read; null unless it is of the same leadership. */
  private static @Nullable ClientWrite ownSource(ClientWrite last, Read read) {
    ClientWrite source = read.source();
    return source != null && source.ledger == last.ledger ? source : null;
  }

  /** Sends a batch that gets the first keys to a leader with a read lease. */
  void readBatch(SimNode node, Ledger ledger) {
    observe(node.leader(), ledger);
    List<Change> gets =
        oracle.keys.stream()
            .limit(TransactionClients.APPLICATION_KEYS)
            .map(key -> Change.of(Operation.Basic.GET, key, Condition.NONE))
            .toList();
    ReadOnlyBatch outcome = ReadOnlyBatch.read(node.node().state(), gets, ledger.millis());
    if (outcome instanceof ReadOnlyBatch.Undecided undecided) {
      undecided.expired().forEach(key -> requireUndecided(ledger, oracle.keys.indexOf(key)));
      return;
    }
    if (!(outcome instanceof ReadOnlyBatch.Done done)) {
      throw new InvariantViolation(Invariant.RESULTS, "a batch of gets ended in " + outcome);
    }
    for (int key = 0; key < gets.size(); key++) {
      ClientWrite expected = visible(ledger, key);
      requireFound(gets.get(key), new Read(key, expected), done.results().found().get(key));
      if (expected != null && expected.graceMillis != 0) {
        oracle.grace.live(ledger, expected);
      } else if (expected != null
          && expected.expiresAtMillis != 0
          && expected.expiresAtMillis <= ledger.millis()) {
        throw new InvariantViolation(Invariant.EXPIRY, "a batch read " + expected);
      }
    }
    applications.audit(ledger, done.results().found());
  }

  /** The write of the key that the serial execution shows; null if there is none. */
  private @Nullable ClientWrite visible(Ledger ledger, int key) {
    ClientWrite written = modelOf(ledger).written.get(key);
    Entry inherited = ledger.inherited(key);
    return written != null || inherited == null
        ? written
        : oracle.require(key, inherited, "the inherited state");
  }

  private void requireUndecided(Ledger ledger, int key) {
    ClientWrite visible = visible(ledger, key);
    if (visible == null) {
      throw new InvariantViolation(Invariant.RESULTS, "a batch waits for the absent key" + key);
    }
    ReadCheck.requirePresence(ledger, visible, Presence.UNDECIDED);
  }

  /** Checks a write in a node's state: every election that finds it must find its sources too. */
  void held(String where, ClientWrite last, IntFunction<@Nullable Entry> entries) {
    for (Read read : last.reads) {
      ClientWrite source = ownSource(last, read);
      if (source != null && !isSafe(last) && !isSafe(source.last())) {
        requireHeld(where, last, source.batch, entries);
      }
    }
  }

  /** Whether every election finds the write and its sources. */
  public static boolean isSafe(ClientWrite last) {
    return last.executed && last.required > 0;
  }

  /** Checks that a leadership has the sources of a write that it must keep whole. */
  void inherited(String where, ClientWrite last, IntFunction<@Nullable Entry> entries) {
    for (Read read : last.reads) {
      ClientWrite source = ownSource(last, read);
      if (source != null) {
        requireHeld(where, last, source.batch, entries);
      }
    }
  }

  private void requireHeld(
      String where,
      ClientWrite last,
      List<ClientWrite> sources,
      IntFunction<@Nullable Entry> entries) {
    for (ClientWrite write : sources) {
      Entry entry = entries.apply(write.key);
      if (entry == null ? !oracle.mayBeAbsent(write) : !write.isCoveredBy(entry)) {
        report(
            new InvariantViolation(
                Invariant.SOURCES_SURVIVE, where + " has " + last + " without " + write));
      }
    }
  }
}
