package io.quorate.cli.inspect;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.cli.inspect.UsageTotals.Item;
import io.quorate.cli.inspect.UsageTotals.Size;
import io.quorate.command.Formats;
import io.quorate.command.table.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The result of {@code du}, as tables or with the fields of {@code /v1/usage}. */
record UsageReport(UsageTotals totals) {
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        Cells.bytes(totals.all().storeBytes()) + " in " + Cells.count(totals.all().keys(), "key"));
    lines.addAll(Cells.section(folders()));
    lines.addAll(Cells.section(values()));
    return lines;
  }

  List<String> warnings() {
    return totals.mayBeBehind()
        ? List.of("warning: the node has no working leader, so its data may be out of date")
        : List.of();
  }

  private Table<Item> folders() {
    List<Item> rows = new ArrayList<>(totals.largestFolders());
    if (totals.omittedFolders() > 0) {
      String name = "(" + Cells.count(totals.omittedFolders(), "more folder") + ")";
      rows.add(new Item(name, totals.omittedSize()));
    }
    if (totals.direct().keys() > 0) {
      rows.add(new Item("(keys at this level)", totals.direct()));
    }
    return new Table<>(rows)
        .column("SIZE", row -> Cells.bytes(row.size().storeBytes()))
        .column(
            "SHARE",
            row -> Math.round(100.0 * row.size().storeBytes() / totals.all().storeBytes()) + "%")
        .column("KEYS", row -> Long.toString(row.size().keys()))
        .column("FOLDER", Table.LEFT, row -> Formats.visible(row.name()));
  }

  private Table<Item> values() {
    return new Table<>(totals.largestValues())
        .column("VALUE", row -> Cells.bytes(row.size().bytes()))
        .column("KEY", Table.LEFT, row -> Formats.visible(row.name()));
  }

  void writeFields(JsonGenerator json) throws IOException {
    writeSize(json, totals.all());
    json.writeNumberField("direct_keys", totals.direct().keys());
    json.writeNumberField("direct_bytes", totals.direct().bytes());
    json.writeNumberField("direct_store_bytes", totals.direct().storeBytes());
    if (totals.mayBeBehind()) {
      json.writeBooleanField("may_be_behind", true);
    }
    json.writeArrayFieldStart("folders");
    for (Item folder : totals.largestFolders()) {
      json.writeStartObject();
      json.writeStringField("prefix", folder.name());
      writeSize(json, folder.size());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeNumberField("omitted_folders", totals.omittedFolders());
    json.writeArrayFieldStart("largest");
    for (Item value : totals.largestValues()) {
      json.writeStartObject();
      json.writeStringField("key", value.name());
      json.writeNumberField("bytes", value.size().bytes());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void writeSize(JsonGenerator json, Size size) throws IOException {
    json.writeNumberField("keys", size.keys());
    json.writeNumberField("bytes", size.bytes());
    json.writeNumberField("store_bytes", size.storeBytes());
  }
}
