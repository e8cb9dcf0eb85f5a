package io.quorate.it.support.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.client.Revision;
import java.util.Optional;

/** The value of a key on a node, and the epoch and version of its write. */
public record VersionedValue(String value, long epoch, long version) {

  /** The value in a response; empty for 404. Any status other than 200 and 404 is an error. */
  public static Optional<VersionedValue> of(Response response) {
    if (response.status() == 404) {
      return Optional.empty();
    }
    if (response.status() != 200) {
      throw new AssertionError("unexpected response to a read: " + response);
    }
    JsonNode json = response.json();
    return Optional.of(
        new VersionedValue(
            json.path("value").asText(),
            json.path("epoch").asLong(),
            json.path("version").asLong()));
  }

  public Revision revision() {
    return new Revision(epoch, version);
  }
}
