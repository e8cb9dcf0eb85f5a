package io.quorate.http.text;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.access.Client;
import io.quorate.access.Login;
import io.quorate.client.http.JsonObject;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A client, as all routes show it. */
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

  /** Reads the field {@code client} of an object from another node. */
  public static Optional<Client> read(JsonObject parent) {
    return Optional.ofNullable(parent.getObject("client"))
        .map(
            client ->
                new Client(
                    client.requireString("name"),
                    client.requireString("address"),
                    client.getBoolean("forwarded", false)));
  }
}
