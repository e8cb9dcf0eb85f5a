package io.quorate.http.text;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a write that waits for its condition; see
 * docs/reference/conditions.md#wait-for-a-condition.
 *
 * @param waitNanos how long the client waits in all
 * @param pollNanos how long this request waits; at most {@code waitNanos}
 * @param ticket the client's place in the queue; 0 if it has none
 */
public record WaitParameters(long waitNanos, long pollNanos, long ticket) {

  private static final Pattern TICKET = Pattern.compile("[0-9]{1,18}");

  /** Null if the request does not wait. */
  public static @Nullable WaitParameters of(Query query, ValidationErrors errors) {
    if (!query.has(QueryParameter.WAIT)) {
      return null;
    }
    long waitNanos = nanos(query, QueryParameter.WAIT, errors);
    long pollNanos =
        query.has(QueryParameter.POLL) ? nanos(query, QueryParameter.POLL, errors) : waitNanos;
    return new WaitParameters(waitNanos, Math.min(waitNanos, pollNanos), ticket(query, errors));
  }

  private static long nanos(Query query, QueryParameter name, ValidationErrors errors) {
    String text = query.parameter(name, errors);
    OptionalLong nanos = Parameters.parseTimeout(text);
    return nanos.isPresent()
        ? nanos.getAsLong()
        : errors.invalid(
            name.text(), text, "a number with its unit, such as 30s, above 0 and up to 1h", 0L);
  }

  private static long ticket(Query query, ValidationErrors errors) {
    String text =
        query.has(QueryParameter.TICKET) ? query.parameter(QueryParameter.TICKET, errors) : "0";
    return TICKET.matcher(text).matches()
        ? Long.parseLong(text)
        : errors.invalid("ticket", text, "the ticket of an earlier response", 0L);
  }

  public WaitParameters withTicket(long other) {
    return new WaitParameters(waitNanos, pollNanos, other);
  }

  /** The query with which the request goes on waiting at another node, after this time. */
  public Query resume(Query query, long elapsedNanos) {
    Query resumed = query.with(QueryParameter.WAIT, text(waitNanos - elapsedNanos));
    if (pollNanos < waitNanos) {
      resumed = resumed.with(QueryParameter.POLL, text(pollNanos - elapsedNanos));
    }
    return ticket == 0 ? resumed : resumed.with(QueryParameter.TICKET, Long.toString(ticket));
  }

  private static String text(long nanos) {
    return Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos - 1) + 1) + "ms";
  }
}
