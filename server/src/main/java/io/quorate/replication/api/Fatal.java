package io.quorate.replication.api;

import io.netty.util.internal.OutOfDirectMemoryError;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the process after a failure that it cannot survive. A node that lost a thread, or ran out of
 * heap in the middle of a change, may look alive and serve nothing. It ends, so that its supervisor
 * can start it again.
 */
public final class Fatal {

  private static final Logger LOG = LoggerFactory.getLogger(Fatal.class);

  private static final int EXIT_UNUSABLE_DATA = 1;
  private static final int EXIT_BROKEN = 3;
  private static final int EXIT_DISK_FAILED = 4;

  private Fatal() {}

  /**
   * Ends the process at once if the JVM itself failed. Netty's refusal to allocate a buffer is no
   * such failure.
   */
  public static void check(Throwable cause) {
    if (cause instanceof VirtualMachineError && !(cause instanceof OutOfDirectMemoryError)) {
      end("the JVM failed: " + cause);
    }
  }

  /** Ends the process at once with status 3. */
  public static void end(String reason) {
    end(reason, EXIT_BROKEN);
  }

  /**
   * Ends the process at once with status 4. After a failed write or flush, nobody knows what the
   * disk holds, and a retry may succeed without having written the data.
   */
  public static void diskFailed(String reason) {
    end("its disk failed: " + reason, EXIT_DISK_FAILED);
  }

  /** Ends the process at once with status 1, like one that cannot start with its data. */
  public static void unusableData(String reason) {
    end(reason, EXIT_UNUSABLE_DATA);
  }

  private static void end(String reason, int status) {
    try {
      LOG.error("ending this node: {}", reason);
    } finally {
      Runtime.getRuntime().halt(status);
    }
  }
}
