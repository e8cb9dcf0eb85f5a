package io.quorate.http.keys.write;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.store.Store;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Route;
import io.quorate.http.text.AsciiBuilder;
import io.quorate.http.text.JsonText;

/** Builds the responses to writes, as described in docs/reference/retries.md. */
public final class WriteResponses {

  private static final AsciiString KEY = AsciiString.cached("{\"key\":\"");
  private static final AsciiString VERSION = AsciiString.cached("\",\"version\":");
  private static final AsciiString EPOCH = AsciiString.cached(",\"epoch\":");
  private static final AsciiString ACKS = AsciiString.cached(",\"acks\":");
  private static final AsciiString REQUIRED = AsciiString.cached(",\"required\":");
  private static final AsciiString EXPIRES = AsciiString.cached(",\"expires_at_ms\":");
  private static final AsciiString GRACE = AsciiString.cached(",\"grace_ms\":");

  /**
   * Marks a response as the replayed result of an earlier request with the same idempotency key.
   */
  static final AsciiString REPLAYED =
      Response.field(AsciiString.cached("idempotency-replayed"), "true");

  private WriteResponses() {}

  /** Appended to a failed condition, so that a client does not keep retrying with a weak tag. */
  public static final String WEAK_TAG =
      "; it contains a weak tag (W/), which never matches: send the tag without W/";

  /**
   * Returns the response format for a PUT or DELETE in this store.
   *
   * @param weak whether the condition has weak tags
   * @param graceMillis the grace period that the request sets; 0 for none
   */
  static WriteResponder.ResponseFormat ofKey(Store store, boolean weak, long graceMillis) {
    return new WriteResponder.ResponseFormat() {
      @Override
      public Response confirmed(WriteResult write) {
        return WriteResponses.confirmed(write, json(write, store, graceMillis));
      }

      @Override
      public Problem refused(Refusal refusal, Exchange exchange) {
        return WriteResponses.refused(refusal, exchange, weak);
      }
    };
  }

  /** Wraps a format for a write whose only condition is that its key exists. */
  static WriteResponder.ResponseFormat absentIsNotFound(WriteResponder.ResponseFormat delegate) {
    return delegate.replacing(
        Refusal.Kind.CONDITION_UNMET,
        () -> Problem.of(ErrorCode.NO_SUCH_KEY, "there is no such key"));
  }

  /**
   * Returns the response to a write that was assigned a version.
   *
   * @param format produces the response for a confirmed or unconfirmed write
   */
  static Response completed(
      WriteResult write, Waiter.Outcome outcome, WriteResponder.ResponseFormat format) {
    return switch (outcome) {
      case CONFIRMED -> format.confirmed(write);
      case UNCONFIRMED -> format.unconfirmed(write).toResponse();
      case UNKNOWN -> unknown(write);
    };
  }

  /**
   * Returns the problem for a write that was rejected before it was assigned a version.
   *
   * @param weak whether the condition has weak tags, which matters only if the condition failed
   */
  public static Problem refused(Refusal refusal, Exchange exchange, boolean weak) {
    boolean namesWeakTag = weak && refusal.kind() == Refusal.Kind.CONDITION_UNMET;
    Problem problem =
        Problem.of(codeOf(refusal), namesWeakTag ? refusal.reason() + WEAK_TAG : refusal.reason());
    switch (refusal.kind()) {
      case NOT_A_NUMBER -> problem.text("counter", "not_a_number");
      case OVERFLOW -> problem.text("counter", "overflow");
      case NO_SUCH_LEASE -> problem.flag("no_such_lease");
      case TOO_MANY_RECEIPTS -> problem.flag("too_many_idempotency_keys");
      case SEQUENCE_SUPERSEDED -> problem.text("sequence", "superseded");
      case SEQUENCE_UNSUPPORTED -> problem.text("sequence", "unsupported");
      case SEQUENCE_EXPIRED ->
          problem.text("sequence", "expired").number("time_ms", refusal.timeMillis());
      case SEQUENCE_AHEAD ->
          problem.text("sequence", "ahead").number("time_ms", refusal.timeMillis());
      default -> {}
    }
    String location = refusal.location();
    if (location != null) {
      problem.header(HttpHeaderNames.LOCATION, exchange.locationAt(location));
    }
    Revision revision = refusal.revision();
    if (revision == null) {
      return problem;
    }
    return refusal.kind() == Refusal.Kind.OTHER_PAYLOAD
        ? problem.number("version", revision.version()).number("epoch", revision.epoch())
        : problem.etag(revision);
  }

  private static ErrorCode codeOf(Refusal refusal) {
    return switch (refusal.kind()) {
      case MOVED -> refusal.location() == null ? ErrorCode.NOT_LEADING : ErrorCode.REDIRECTED;
      case NOT_LEADING -> ErrorCode.NOT_LEADING;
      // The quorum was valid when the request was parsed, but a node has since been removed.
      case IMPOSSIBLE_QUORUM -> ErrorCode.QUORUM_IMPOSSIBLE;
      case TOO_FEW_CONNECTED -> ErrorCode.TOO_FEW_CONNECTED;
      case TOO_MANY_WAITING -> ErrorCode.TOO_MANY_WAITING;
      case QUEUE_TIMEOUT -> ErrorCode.QUEUE_TIMEOUT;
      case STORE_FULL -> ErrorCode.STORE_FULL;
      case DISK_FULL -> ErrorCode.DISK_FULL;
      case CONDITION_UNMET -> ErrorCode.CONDITION_UNMET;
      case CONDITION_UNCERTAIN -> ErrorCode.CONDITION_UNCERTAIN;
      case NOT_A_NUMBER -> ErrorCode.NOT_A_NUMBER;
      case OVERFLOW -> ErrorCode.OVERFLOW;
      case RESULTS_TOO_LARGE -> ErrorCode.RESULTS_TOO_LARGE;
      case NO_SUCH_LEASE -> ErrorCode.NO_SUCH_LEASE;
      case LEASE_CONFLICT -> ErrorCode.LEASE_CONFLICT;
      case TOO_MANY_LEASED_KEYS -> ErrorCode.TOO_MANY_LEASED_KEYS;
      case OTHER_PAYLOAD -> ErrorCode.IDEMPOTENCY_KEY_REUSED;
      case TOO_MANY_RECEIPTS -> ErrorCode.TOO_MANY_IDEMPOTENCY_KEYS;
      case SEQUENCE_SUPERSEDED -> ErrorCode.SEQUENCE_SUPERSEDED;
      case SEQUENCE_EXPIRED -> ErrorCode.SEQUENCE_EXPIRED;
      case SEQUENCE_AHEAD -> ErrorCode.SEQUENCE_AHEAD;
      case SEQUENCE_UNSUPPORTED -> ErrorCode.SEQUENCE_UNSUPPORTED;
    };
  }

  public static Response confirmed(WriteResult write, byte[] body) {
    return new Response(
        HttpResponseStatus.OK,
        Response.JSON,
        write.revision(),
        AsciiString.EMPTY_STRING,
        Unpooled.wrappedBuffer(body));
  }

  static Problem unconfirmed(WriteResult write) {
    return withDetails(
            write,
            Problem.of(
                ErrorCode.UNCONFIRMED,
                "the write timed out with "
                    + write.acknowledgements()
                    + " of "
                    + write.writeQuorum()
                    + " acknowledgements"
                    + (write.requiredZones() > 1
                        ? ", in " + write.reachedZones() + " of " + write.requiredZones() + " zones"
                        : "")
                    + "; the write "
                    + (write.acknowledgements() < write.writeQuorum()
                            || write.reachedZones() < write.requiredZones()
                        ? "is still being replicated"
                        : "still waits for the leader's disk, the minimum write quorum"
                            + " or an earlier write of its keys,")
                    + " and may yet be confirmed"),
            Problem.Outcome.UNCONFIRMED)
        .header(HttpHeaderNames.LOCATION, Route.FIND_WRITE.path() + write.revision());
  }

  private static Response unknown(WriteResult write) {
    return withDetails(
            write,
            Problem.of(
                ErrorCode.OUTCOME_UNKNOWN,
                "this node stopped leading before the quorum confirmed the write; the write may or may not survive"),
            Problem.Outcome.UNKNOWN)
        .toResponse();
  }

  private static Problem withDetails(WriteResult write, Problem problem, Problem.Outcome outcome) {
    if (write.requiredZones() > 1) {
      problem.number("zones", write.reachedZones()).number("required_zones", write.requiredZones());
    }
    return problem
        .outcome(outcome)
        .number("acked", write.acknowledgements())
        .number("required", write.writeQuorum())
        .number("version", write.revision().version())
        .number("epoch", write.revision().epoch());
  }

  /** Built by hand, because it is most of what a loaded leader sends. */
  private static byte[] json(WriteResult write, Store store, long graceMillis) {
    Revision revision = write.revision();
    AsciiBuilder text = AsciiBuilder.begin().add(KEY).add(quoted(write.key()));
    text.add(VERSION).add(revision.version()).add(EPOCH).add(revision.epoch());
    text.add(ACKS).add(write.acknowledgements()).add(REQUIRED).add(write.writeQuorum());
    long expiresAtMillis = write.expiresAtMillis();
    if (expiresAtMillis != 0) {
      text.add(EXPIRES).add(store.wallMillis(expiresAtMillis));
    }
    if (graceMillis != 0) {
      text.add(GRACE).add(graceMillis);
    }
    return text.add('}').toBytes();
  }

  private static byte[] quoted(Key key) {
    byte[] bytes = key.bytes();
    for (byte b : bytes) {
      if (b < ' ' || b == '"' || b == '\\') {
        return JsonText.quoted(key.toString());
      }
    }
    return bytes;
  }
}
