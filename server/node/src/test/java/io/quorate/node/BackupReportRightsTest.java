package io.quorate.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.status.BackupReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a token that could take a backup can keep the backup's alert silent. */
final class BackupReportRightsTest {

  private static final String TOKEN = "token-of-a-client";

  @ParameterizedTest
  @CsvSource({"write, false", "admin, true"})
  void reportNeedsTheRoleAdmin(String role, boolean accepted, @TempDir Path files)
      throws Exception {
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(TOKEN.getBytes(US_ASCII));
    Path accounts =
        Files.writeString(
            files.resolve("clients"), "ops sha256:" + HexFormat.of().formatHex(hash) + " " + role);
    try (LocalNodes nodes = new LocalNodes()) {
      nodes.set("CLUSTER_TOKEN", "token-of-the-cluster").set("AUTH_FILE", accounts.toString());
      String url = nodes.start("ROLE", "leader").url();
      String bearer = "Bearer " + TOKEN;
      nodes.send("GET", url + "/v1/status", "", "Authorization", bearer, BackupReport.HEADER, "0");

      Scrape scrape =
          Scrape.of(nodes.send("GET", url + "/metrics", "", "Authorization", bearer).body());
      assertThat(scrape.samples())
          .hasEntrySatisfying(
              "quorate_backup_timestamp_seconds",
              seconds -> assertThat(seconds > 0).isEqualTo(accepted));
    }
  }
}
