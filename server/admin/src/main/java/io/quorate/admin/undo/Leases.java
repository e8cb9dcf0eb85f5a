package io.quorate.admin.undo;

import io.quorate.client.KeyValue;
import io.quorate.client.Page;
import io.quorate.client.QuorateClient;
import io.quorate.client.RejectedException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the locks and leases among the present keys, as far as that is possible. The end of a
 * lease deletes its keys, which may lie outside a revert's prefix and would not be saved.
 */
final class Leases {
  private static final int PAGE_KEYS = 1_000;
  private static final int FORBIDDEN = 403;

  private final QuorateClient client;
  private final String prefix;

  /** The keys to which some key is attached. Null until needed, because it takes a full listing. */
  private @Nullable Set<String> inUse;

  Leases(QuorateClient client, String prefix) {
    this.client = client;
    this.prefix = prefix;
  }

  /** Whether this key has a grace period, or serves as a lease. */
  boolean includes(KeyValue entry) {
    return entry.expiresAt().isPresent()
        && (entry.grace().isPresent() || inUse().contains(entry.key()));
  }

  private Set<String> inUse() {
    if (inUse == null) {
      try {
        inUse = list("");
      } catch (RejectedException rejected) {
        if (rejected.status() != FORBIDDEN) {
          throw rejected;
        }
        inUse = list(prefix); // the token is restricted to a prefix
      }
    }
    return inUse;
  }

  private Set<String> list(String within) {
    Set<String> leases = new HashSet<>();
    for (String after = ""; after != null; ) {
      Page page = client.page(within, after, PAGE_KEYS, /* values= */ false);
      page.entries().forEach(entry -> entry.lease().ifPresent(leases::add));
      after = page.next().orElse(null);
    }
    return leases;
  }
}
