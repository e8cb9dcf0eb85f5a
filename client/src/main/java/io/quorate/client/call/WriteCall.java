package io.quorate.client.call;

import io.quorate.client.CallReport;
import io.quorate.client.ConditionFailedException;
import io.quorate.client.QuorateException;
import io.quorate.client.Quorum;
import io.quorate.client.RejectedException;
import io.quorate.client.UnknownOutcomeException;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.NotSentException;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.Transport;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One write, through all of its attempts. Decides what is known about its outcome. */
public sealed class WriteCall<T> implements Call<T> permits ListCall {
  private enum KeyKind {
    SEQUENCED,
    RANDOM,
    NONE
  }

  /** Null until an attempt needs it, for a write that may travel in a list instead. */
  private @Nullable Request request;

  private @Nullable ListItem<T> item;
  private final Quorum quorum;
  private final ResponseShape shape;
  private final List<Item> operations;
  private final CallGroup group;
  private final IdempotencyKeys keys;
  private final Function<DecodedResponse, T> result;

  /** The best kind of idempotency key that is left to try. */
  private KeyKind kind;

  /** Null until an attempt needs it. */
  private @Nullable String idempotencyKey;

  private int slot;

  /** Whether the write's own condition makes it safe to repeat without an idempotency key. */
  private boolean guarded;

  private boolean needsKey;

  /**
   * Whether the first operation checks a value that its key never gets again once it has changed.
   */
  private boolean fenceFailsForGood;

  /** Whether an earlier attempt has been applied, or may still be. */
  private boolean inDoubt;

  /**
   * Whether an attempt in doubt lacks the current key, and may itself have broken the condition.
   */
  private boolean untracked;

  /**
   * Prepares the write.
   *
   * @param operations those in the request; none if it deletes a prefix
   * @param result converts the confirmation
   */
  WriteCall(
      Request request,
      ResponseShape shape,
      List<Item> operations,
      Quorum quorum,
      IdempotencyKeys keys,
      boolean idempotent,
      Function<DecodedResponse, T> result) {
    this(
        CallGroup.ofWrite(
            request.body().length,
            operations.size() != 1 || operations.get(0).isConditional(),
            quorum),
        shape,
        operations,
        quorum,
        keys,
        idempotent,
        result);
    this.request = request;
  }

  /** Prepares a write that may travel in a list. The result converts a response of its own. */
  WriteCall(
      ListItem<T> item,
      IdempotencyKeys keys,
      boolean idempotent,
      Function<DecodedResponse, T> result) {
    this(
        CallGroup.ofWrite(0, item.operation().isConditional(), item.quorum()),
        ResponseShape.WRITE,
        List.of(item.operation()),
        item.quorum(),
        keys,
        idempotent,
        result);
    this.item = item;
  }

  /** Prepares a list, which overrides {@link #newRequest}. */
  WriteCall(
      CallGroup group,
      Quorum quorum,
      IdempotencyKeys keys,
      boolean idempotent,
      Function<DecodedResponse, T> result) {
    this(group, ResponseShape.WRITE, List.of(), quorum, keys, idempotent, result);
  }

  private WriteCall(
      CallGroup group,
      ResponseShape shape,
      List<Item> operations,
      Quorum quorum,
      IdempotencyKeys keys,
      boolean idempotent,
      Function<DecodedResponse, T> result) {
    this.group = group;
    this.shape = shape;
    this.operations = operations;
    this.quorum = quorum;
    this.keys = keys;
    this.kind = idempotent ? KeyKind.SEQUENCED : KeyKind.NONE;
    this.result = result;
  }

  /** Marks a write of a lock, which has to outlast a failover whatever keys are available. */
  public WriteCall<T> guardedByLock() {
    kind = KeyKind.SEQUENCED;
    guarded = true;
    item = null;
    return this;
  }

  /**
   * Marks a batch that begins with a check of a lock's value. It has to outlast a failover too, but
   * a second copy would pass that check. So the batch is rejected if no idempotency key is
   * available.
   *
   * @param mayReturn whether the lock's key could get that value again after the lock is lost
   */
  public WriteCall<T> fencedByValue(boolean mayReturn) {
    kind = KeyKind.SEQUENCED;
    needsKey = true;
    fenceFailsForGood = !mayReturn;
    return this;
  }

  public WriteCall<T> withoutKey() {
    kind = KeyKind.NONE;
    item = null;
    return this;
  }

  @Override
  public CallReport.Kind kind() {
    if (shape == ResponseShape.PREFIX_DELETE) {
      return CallReport.Kind.DELETE_PREFIX;
    }
    if (operations.size() == 1 && operations.get(0).kind() == Item.Kind.ADD) {
      return CallReport.Kind.INCREMENT;
    }
    return switch (request == null ? operations.get(0).kind().name() : request.method()) {
      case "PUT" -> CallReport.Kind.PUT;
      case "DELETE" -> CallReport.Kind.DELETE;
      case "PATCH" -> CallReport.Kind.RENEWAL;
      default -> CallReport.Kind.BATCH;
    };
  }

  @Override
  public CallGroup group() {
    return group;
  }

  @Override
  public @Nullable List<String> keys() {
    if (shape == ResponseShape.PREFIX_DELETE) {
      return null;
    }
    return operations.size() == 1
        ? List.of(operations.get(0).key())
        : operations.stream().map(Item::key).toList();
  }

  @Override
  public int bytes() {
    return request == null ? operations.get(0).itemBytes() : request.body().length;
  }

  @Override
  public @Nullable ListItem<T> item() {
    return item;
  }

  /** Whether an attempt has been applied, or may still be. */
  final boolean isInDoubt() {
    return inDoubt;
  }

  /** The request of an attempt, without its quorum and its idempotency key. */
  Request newRequest(Attempts attempts) {
    if (request == null) {
      request = operations.get(0).toRequest();
    }
    return request;
  }

  @Override
  public void begin() {
    slot = keys.acquireSlot();
  }

  @Override
  public void checkSendable() {
    for (int i = 0; i < operations.size(); i++) {
      if (operations.get(i).hasEndedLease()) {
        String problem =
            "the lease for the key " + operations.get(i).key() + " has ended; create a new one";
        throw inDoubt
            ? unknown(problem)
            : new ConditionFailedException(problem, i, /* leaseMissing= */ true);
      }
    }
  }

  @Override
  public void end() {
    keys.releaseSlot(slot);
  }

  @Override
  public Request request(Attempts attempts) {
    checkSendable();
    Request plain = Access.get().applyQuorum(quorum, newRequest(attempts));
    if (idempotencyKey == null && kind == KeyKind.SEQUENCED) {
      idempotencyKey = attempts.clusterAcceptsSequences() ? keys.nextSequenced(slot) : null;
      if (idempotencyKey == null) {
        kind = KeyKind.RANDOM;
      }
    }
    if (idempotencyKey == null && kind == KeyKind.RANDOM) {
      idempotencyKey = keys.nextRandom();
      if (idempotencyKey == null) {
        kind = KeyKind.NONE;
      }
    }
    if (idempotencyKey == null && needsKey) {
      throw new RejectedException(
          429,
          "the cluster takes no further idempotency keys",
          ErrorCodes.TOO_MANY_IDEMPOTENCY_KEYS);
    }
    return idempotencyKey == null ? plain : plain.withHeader("Idempotency-Key", idempotencyKey);
  }

  @Override
  public boolean isRepeatable() {
    return kind != KeyKind.NONE || guarded;
  }

  @Override
  public @Nullable T onResponse(Response raw, Attempts attempts) {
    DecodedResponse response = shape.decode(raw);
    JsonObject json = response.json();
    if (response.fromNode() && response.status() == 200) {
      return result.apply(response);
    }
    boolean refused = response.fromNode() && json.getString("outcome", "").equals("not_applied");
    if (refused && handleRefusedKey(response, attempts)) {
      return null;
    }
    boolean isFinal = attempts.accept(response);
    if (!refused && !response.exceedsProxyLimit()) {
      doubt(response.describe(), response.code());
    }
    if (isFinal) {
      throw refusal(response);
    }
    return null;
  }

  /** Returns whether only the idempotency key was refused, and another attempt is safe. */
  private boolean handleRefusedKey(DecodedResponse response, Attempts attempts) {
    JsonObject problem = response.json();
    KeyKind before = kind;
    if (kind == KeyKind.RANDOM
        && response.hasCode(ErrorCodes.TOO_MANY_IDEMPOTENCY_KEYS)
        && (!inDoubt || guarded)) {
      keys.onRandomRefused();
      replaceKey(KeyKind.NONE);
    } else if (kind != KeyKind.SEQUENCED) {
      return false;
    } else if (response.hasCode(ErrorCodes.SEQUENCE_UNSUPPORTED)) {
      keys.onSequenceRefused();
      attempts.abandonNode();
      // Another leader may have applied a copy in doubt, or may still do so.
      if (!inDoubt || guarded) {
        replaceKey(KeyKind.RANDOM);
      }
    } else if (refusesTime(response) && problem.has("time_ms")) {
      keys.onClusterTime(problem.getLong("time_ms", 0));
      if (inDoubt) {
        return false;
      }
      replaceKey(KeyKind.SEQUENCED);
    } else {
      return false;
    }
    attempts.onRefused(response, kind != before);
    return true;
  }

  private static boolean refusesTime(DecodedResponse refusal) {
    return refusal.hasCode(ErrorCodes.SEQUENCE_AHEAD)
        || refusal.hasCode(ErrorCodes.SEQUENCE_EXPIRED);
  }

  private void replaceKey(KeyKind next) {
    kind = next;
    idempotencyKey = null;
    untracked |= inDoubt;
  }

  private QuorateException refusal(DecodedResponse response) {
    int index = (int) response.json().getLong("item", 1) - 1;
    boolean leaseMissing = response.hasCode(ErrorCodes.NO_SUCH_LEASE);
    // A refusal says nothing about an earlier attempt that is still on its way to the leader.
    if (response.status() == 412
        && (!inDoubt || (!untracked && !leaseMissing && failsForGood(index)))) {
      return new ConditionFailedException(response.describe(), index, response.code());
    }
    return inDoubt
        ? unknown(
            (response.fromNode() || response.exceedsProxyLimit() ? "a retry was refused: " : "")
                + response.describe(),
            response.code())
        : response.rejected();
  }

  private boolean failsForGood(int index) {
    if (index == 0 && fenceFailsForGood) {
      return true;
    }
    return index >= 0 && index < operations.size() && operations.get(index).failsForGood();
  }

  @Override
  public void onFailure(IOException failure) {
    if (!(failure instanceof NotSentException)) {
      doubt(Transport.reason(failure), null);
    }
  }

  private void doubt(String reason, @Nullable String code) {
    inDoubt = true;
    untracked |= kind == KeyKind.NONE;
    if (!isRepeatable()) {
      throw unknown(reason, code);
    }
  }

  @Override
  public QuorateException outcome(QuorateException reason) {
    boolean settled =
        reason instanceof ConditionFailedException || reason instanceof UnknownOutcomeException;
    return inDoubt && !settled
        ? unknown(String.valueOf(reason.getMessage()), reason.code().orElse(null))
        : reason;
  }

  static UnknownOutcomeException unknown(String reason) {
    return unknown(reason, null);
  }

  private static UnknownOutcomeException unknown(String reason, @Nullable String code) {
    return new UnknownOutcomeException("the write may or may not be applied: " + reason, code);
  }
}
