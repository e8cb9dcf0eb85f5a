package io.quorate.client;

import io.quorate.client.http.JsonObject;
import io.quorate.client.http.NotSentException;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** One write, through all of its attempts. Decides what is known about its outcome. */
final class WriteCall {
  private final Request request;
  private final ResponseShape shape;
  private final IntPredicate failsForGood;
  private final IdempotencyKeys keys;

  /** Makes it safe to repeat the write; null once the leader has no space for it. */
  private @Nullable String idempotencyKey;

  /** Whether an earlier attempt has been applied, or may still be. */
  private boolean inDoubt;

  /**
   * Prepares the write.
   *
   * @param failsForGood whether the condition of the operation at an index can never hold again
   *     once it has failed
   */
  WriteCall(Request request, ResponseShape shape, IntPredicate failsForGood, IdempotencyKeys keys) {
    this.request = request;
    this.shape = shape;
    this.failsForGood = failsForGood;
    this.keys = keys;
    this.idempotencyKey = keys.next();
  }

  /** Returns the body of the confirmation. */
  JsonObject run(Caller caller, Duration timeout) {
    DecodedResponse response;
    try {
      response = caller.call(timeout, this::send);
    } catch (NotAppliedException failed) {
      throw inDoubt ? unknown(String.valueOf(failed.getMessage())) : failed;
    }
    JsonObject json = response.json();
    if (response.status() == 200) {
      if (Quorum.ignoresZones(response.raw())) {
        throw unknown(Quorum.ZONES_UNSUPPORTED);
      }
      return json;
    }
    int index = (int) json.getLong("item", 1) - 1;
    // A refusal says nothing about an earlier attempt that is still on its way to the leader.
    if (response.status() == 412 && (!inDoubt || failsForGood.test(index))) {
      throw new ConditionFailedException(response.describe(), index);
    }
    throw inDoubt
        ? unknown((response.fromNode() ? "a retry was refused: " : "") + response.describe())
        : response.rejected();
  }

  private @Nullable DecodedResponse send(Caller.Attempt attempt) throws IOException {
    Response raw;
    try {
      raw =
          idempotencyKey == null
              ? attempt.exchange(request, false)
              : attempt.exchange(request.withHeader("Idempotency-Key", idempotencyKey), true);
    } catch (NotSentException notSent) {
      throw notSent;
    } catch (IOException lost) {
      doubt(attempt, Transport.reason(lost));
      throw lost;
    }
    DecodedResponse response = shape.decode(raw);
    if (!response.fromNode()) {
      doubt(attempt, response.describe());
    } else if (response.status() != 200) {
      JsonObject problem = response.json();
      if (!problem.getString("outcome", "").equals("not_applied")) {
        doubt(attempt, response.describe());
      } else if (!inDoubt
          && idempotencyKey != null
          && problem.getBoolean("too_many_idempotency_keys", false)) {
        keys.onRefused();
        idempotencyKey = null;
        return send(attempt);
      }
    }
    return attempt.ifFinal(response);
  }

  private void doubt(Caller.Attempt attempt, String reason) {
    inDoubt = true;
    if (idempotencyKey == null) {
      attempt.abandonNode();
      throw unknown(reason);
    }
  }

  private static UnknownOutcomeException unknown(String reason) {
    return new UnknownOutcomeException("the write may or may not be applied: " + reason);
  }
}
