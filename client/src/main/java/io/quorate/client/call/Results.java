package io.quorate.client.call;

import io.quorate.client.KeyValue;
import io.quorate.client.Page;
import io.quorate.client.Revision;
import io.quorate.client.WriteResult;
import io.quorate.client.WriteStatus;
import io.quorate.client.http.JsonObject;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts responses to the types that applications get. */
public final class Results {
  private Results() {}

  /** As {@link Revision#parse}; null if the text is no revision. */
  public static @Nullable Revision tryParseRevision(String text) {
    return RevisionText.parse(text, Revision::new);
  }

  public static Revision revision(JsonObject json) {
    return new Revision(json.getLong("epoch", 0), json.getLong("version", 0));
  }

  public static WriteResult write(JsonObject json) {
    return new WriteResult(
        revision(json), (int) json.getLong("acks", 0), (int) json.getLong("required", 0));
  }

  public static Page page(JsonObject json) {
    return new Page(
        json.getObjects("keys").stream().map(Results::entry).toList(),
        Optional.ofNullable(json.getString("next")),
        Revision.parse(json.getString("revision", "0.0")));
  }

  static WriteStatus writeStatus(JsonObject json) {
    return new WriteStatus(
        json.getString("key", ""),
        json.getBoolean("confirmed", false),
        (int) json.getLong("acks", 0),
        (int) json.getLong("required", 0));
  }

  public static KeyValue entry(JsonObject json) {
    return Access.get().newEntry(json, revision(json));
  }
}
