package io.quorate.http.keys.write;

import io.netty.handler.codec.http.HttpMethod;
import io.quorate.core.data.Key;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import org.jspecify.annotations.Nullable;

/** The {@code lease} of a PUT or of a batch's item. */
public final class LeaseParameter {

  private LeaseParameter() {}

  /** The lease in the query of a write of one key; null if there is none. */
  static @Nullable Key of(Exchange exchange, ValidationErrors errors) {
    if (!exchange.request().query().has(QueryParameter.LEASE)) {
      return null;
    }
    Key lease = Parameters.keyOrPrefix(exchange.request().query(), QueryParameter.LEASE, errors);
    if (!exchange.request().method().equals(HttpMethod.PUT)) {
      errors.badRequest("only a PUT takes lease; to renew or end a lease, use its own key");
    } else if (lease.bytes().length == 0) {
      errors.badRequest("lease is empty; it takes a key that has a time to live");
    }
    return lease;
  }

  public static void validate(
      @Nullable Key lease, Key key, long ttlMillis, ValidationErrors errors) {
    if (lease != null && ttlMillis != 0) {
      errors.badRequest("a value with a lease lives as long as that; leave out ttl or lease");
    } else if (lease != null && lease.equals(key)) {
      errors.badRequest("a key cannot be its own lease; give it a ttl instead");
    }
  }

  /** Whether the caller's token covers the lease, if there is one. */
  public static boolean isCovered(Exchange exchange, @Nullable Key lease) {
    return lease == null || exchange.request().login().covers(lease);
  }
}
