package io.quorate.bench.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

final class ApplicationTest {
  private final Map<String, byte[]> values = new ConcurrentHashMap<>();
  private final StoreClient store =
      new StoreClient() {
        @Override
        public void put(String key, byte[] value) {
          values.put(key, value);
        }

        @Override
        public byte[] get(String key) {
          return Objects.requireNonNull(values.get(key), "missing");
        }

        @Override
        public void putConcurrently(List<String> keys, byte[] value) {
          keys.forEach(key -> put(key, value));
        }
      };

  @Test
  void ycsbStaysOnTheInsertedRecordsAndAsynchronousPutsHaveTheirOwnKeys() throws Exception {
    try (Application application = new Application(store)) {
      application.insertRecords();
      application.run(Application.Load.YCSB_A, Duration.ZERO);
      application.run(Application.Load.YCSB_B, Duration.ZERO);
      assertThat(values.values()).hasSize(8_000).allMatch(value -> value.length == 1_000);

      application.run(Application.Load.ASYNC_PUTS, Duration.ZERO);
      assertThat(values).hasSize(8_512);
    }
  }

  @Test
  void failedCallFailsTheTurn() throws Exception {
    try (Application application = new Application(store)) {
      assertThatThrownBy(() -> application.run(Application.Load.YCSB_B, Duration.ZERO))
          .hasRootCauseMessage("missing");
    }
  }
}
