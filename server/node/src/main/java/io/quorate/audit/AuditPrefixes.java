package io.quorate.audit;

import io.quorate.core.data.Key;
import java.util.List;

/** The keys whose writes are audited. */
public record AuditPrefixes(List<Key> prefixes) {
  public static final AuditPrefixes NONE = new AuditPrefixes(List.of());
  public static final AuditPrefixes ALL = new AuditPrefixes(List.of(Key.of("")));

  public AuditPrefixes {
    prefixes = List.copyOf(prefixes);
  }

  public boolean covers(Key key) {
    for (int i = 0; i < prefixes.size(); i++) {
      if (key.startsWith(prefixes.get(i))) {
        return !key.isInternal();
      }
    }
    return false;
  }
}
