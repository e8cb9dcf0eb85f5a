package io.quorate.http.text;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.access.Client;
import io.quorate.access.Login;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Writes a client as all routes show it. */
public final class ClientJson {
  private ClientJson() {}

  /**
   * Writes the field {@code client}, which is null if the client is unknown or hidden from the
   * viewer.
   */
  public static void write(JsonGenerator json, @Nullable Client client, Login viewer)
      throws IOException {
    if (client == null || !viewer.maySee(client)) {
      json.writeNullField("client");
      return;
    }
    json.writeObjectFieldStart("client");
    json.writeStringField("name", client.name());
    json.writeStringField("address", client.address());
    if (client.forwarded()) {
      json.writeBooleanField("forwarded", true);
    }
    json.writeEndObject();
  }
}
