package io.quorate.http.status;

import io.quorate.access.Role;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import java.util.regex.Pattern;

/**
 * Notes how current a continuous backup is, for the metrics. The backup has no port of its own, so
 * it reports in a header of its requests for the leader's status.
 *
 * @param status serves the request
 */
public record BackupReport(HttpCounts counts, Action status) implements Action {

  /**
   * The age of the latest moment that the backup can restore, in decimal milliseconds. Unlike a
   * time, an age does not depend on the backup's clock being right.
   */
  public static final String HEADER = "quorate-backup-age";

  private static final Pattern AGE = Pattern.compile("[0-9]{1,12}");

  @Override
  public void handle(Exchange exchange) {
    String age = exchange.request().headers().get(HEADER, "");
    // A backup needs this role, and a lesser token must not silence the alert.
    if (AGE.matcher(age).matches() && exchange.request().login().role() == Role.ADMIN) {
      counts.backupMillis.set(System.currentTimeMillis() - Long.parseLong(age));
    }
    status.handle(exchange);
  }
}
