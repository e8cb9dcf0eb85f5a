package io.quorate.admin.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.undo.Store.Run;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of this module that point to {@code history} and {@code revert}. */
final class UndoAdviceTest {
  @TempDir Path files;

  @Test
  void revertThatEventsOffersNamesTheSameCluster() {
    try (var store = new Store(files);
        var other = new Store(files)) {
      other.put("c/a", "good");
      other.client().deletePrefix("c/");

      assertThat(store.run("events", "--url", other.url(), "--limit", "50").err())
          .contains("quorate revert c/ --at 1.1 --url " + other.url());
    }
  }

  @Test
  void watchAfterAForgottenRevisionAdvisesOnlyWhatCommandsCanDo() {
    try (var small = new Store(files)) {
      String forgotten = small.put("c/a", "1");
      small.forgetHistory();

      Run watch = small.run("watch", "c/", "--after", forgotten);

      assertThat(watch.status()).isOne();
      assertThat(watch.err())
          .contains("without --after", "history --prefix")
          .doesNotContain("from=", "Last-Event-ID");
    }
  }
}
