package io.quorate.bench.peers;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * The requests that a {@link ClosedLoopClient} sends, and how it recognizes a successful response.
 */
public interface Protocol {
  /** The state of the response received so far. */
  enum Received {
    INCOMPLETE,
    SUCCESS,
    UNEXPECTED
  }

  /** The bytes of a request for each key, in buffers that {@link ClosedLoopClient} can send. */
  List<ByteBuffer> requests();

  /**
   * Compares the received bytes with the expected response.
   *
   * @param received from 0 to its position; not modified
   */
  Received read(ByteBuffer received);
}
