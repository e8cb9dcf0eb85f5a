package io.quorate.it;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.loadgen.history.Revision;
import java.util.Optional;

/** The value of a key on a node, and the epoch and version of its write. */
record Held(String value, long epoch, long version) {

  /** The value in an answer; empty if that is 404. Any other status but 200 is an error. */
  static Optional<Held> of(Response answer) {
    if (answer.status() == 404) {
      return Optional.empty();
    }
    if (answer.status() != 200) {
      throw new AssertionError("no read is answered so: " + answer);
    }
    JsonNode json = answer.json();
    return Optional.of(
        new Held(
            json.path("value").asText(),
            json.path("epoch").asLong(),
            json.path("version").asLong()));
  }

  Revision revision() {
    return new Revision(epoch, version);
  }
}
