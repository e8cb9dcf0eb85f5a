package io.quorate.admin.undo;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.command.Formats;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Mutation;
import java.io.IOException;

/** Writes a recorded write as JSON, with the names of the HTTP API. */
public final class MutationFields {
  private MutationFields() {}

  /** Writes the key, and for a put its value and its lifetime. */
  public static void write(JsonGenerator out, Mutation write) throws IOException {
    out.writeStringField("key", write.key().toString());
    writeValue(out, write);
  }

  /** The same without the key. */
  public static void writeValue(JsonGenerator out, Mutation write) throws IOException {
    byte[] value = write.value();
    if (value == null) {
      return;
    }
    Formats.writeValue(out, value);
    Attributes attributes = write.attributes();
    if (attributes.expiresAtMillis() != 0) {
      out.writeNumberField("expires_at_ms", attributes.expiresAtMillis());
    }
    if (attributes.graceMillis() != 0) {
      out.writeNumberField("grace_ms", attributes.graceMillis());
    }
    if (attributes.lease() != null) {
      out.writeStringField("lease", attributes.lease().toString());
    }
  }
}
