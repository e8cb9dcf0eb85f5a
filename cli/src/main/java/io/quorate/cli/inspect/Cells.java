package io.quorate.cli.inspect;

import io.quorate.client.http.JsonObject;
import io.quorate.command.Formats;
import io.quorate.command.table.Table;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Formats the fields of a report. Clients choose keys, so all text from a node is escaped before it
 * reaches a terminal.
 */
final class Cells {
  static final String MISSING = "-";

  /** The spaces between the columns of a table. */
  static final int GAP = 2;

  private static final List<String> BYTE_UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");

  private Cells() {}

  static String text(JsonObject row, String field) {
    return Formats.visible(row.getString(field, MISSING));
  }

  static String number(JsonObject row, String field) {
    return Long.toString(row.requireLong(field));
  }

  static String decimal(JsonObject row, String field) {
    return String.format(Locale.ROOT, "%.1f", row.requireDouble(field));
  }

  static String duration(long millis) {
    return Formats.rounded(Duration.ofMillis(Math.max(0, millis)));
  }

  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  static String bytes(long bytes) {
    double scaled = (double) bytes;
    int unit = 0;
    while (scaled >= 1024 && unit < BYTE_UNITS.size() - 1) {
      scaled /= 1024;
      unit++;
    }
    return unit == 0
        ? bytes + " B"
        : String.format(Locale.ROOT, "%.1f %s", scaled, BYTE_UNITS.get(unit));
  }

  /** The row's client, such as "shop at 10.0.0.7". "via" marks the address of a forwarder. */
  static String client(JsonObject row) {
    JsonObject client = row.getObject("client");
    if (client == null) {
      return MISSING;
    }
    String name = Formats.visible(client.requireString("name"));
    String address = Formats.visible(client.requireString("address"));
    if (address.isEmpty()) {
      return name.isEmpty() ? MISSING : name;
    }
    if (client.getBoolean("forwarded", false)) {
      return (name.isEmpty() ? "a client" : name) + " via " + address;
    }
    return name.isEmpty() ? address : name + " at " + address;
  }

  /** The table below an empty line; nothing if the table has no rows. */
  static List<String> section(Table<?> table) {
    return table.rows().isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(""), table.text(GAP).stream()).toList();
  }
}
