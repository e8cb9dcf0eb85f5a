package io.quorate.client.call;

import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** When the value of an {@link Item} expires. Times are texts as the API takes them. */
public sealed interface Lifetime {
  /** Names and values, which are the same in a query and in the item of a batch. */
  List<Map.Entry<String, String>> fields();

  /** After a time to live, which a grace period may extend. */
  record Ttl(String time, @Nullable String grace) implements Lifetime {
    @Override
    public List<Map.Entry<String, String>> fields() {
      return grace == null
          ? List.of(Map.entry("ttl", time))
          : List.of(Map.entry("ttl", time), Map.entry("grace", grace));
    }
  }

  /** After a time to live if an add creates the counter, and otherwise as before. */
  record TtlIfNew(String time) implements Lifetime {
    @Override
    public List<Map.Entry<String, String>> fields() {
      return List.of(Map.entry("ttl_if_new", time));
    }
  }

  /** When the current value would have expired. */
  record Keep() implements Lifetime {
    @Override
    public List<Map.Entry<String, String>> fields() {
      return List.of(Map.entry("ttl", "keep"));
    }
  }

  /**
   * Together with the lease that has this key.
   *
   * @param ended null unless the lease was given as a {@code Lease}
   */
  record Leased(String key, @Nullable BooleanSupplier ended) implements Lifetime {
    @Override
    public List<Map.Entry<String, String>> fields() {
      return List.of(Map.entry("lease", key));
    }
  }
}
