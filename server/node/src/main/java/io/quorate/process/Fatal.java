package io.quorate.process;

import io.netty.util.internal.OutOfDirectMemoryError;
import io.quorate.logging.StandardError;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halts the process after an unrecoverable failure. A node that lost a thread, or ran out of heap
 * in the middle of a change, may look alive and serve nothing. Halting lets the supervisor restart
 * the node.
 *
 * <p>In a JVM that is not the node's own, these methods report to its {@link NodeScope} and return.
 */
public final class Fatal {

  /** The released name, which JSON logs show and operators' filters may match. */
  public static final String LOGGER_NAME = "io.quorate.replication.api.Fatal";

  private static final Logger LOG = LoggerFactory.getLogger(LOGGER_NAME);

  private static final int EXIT_UNUSABLE_DATA = 1;
  private static final int EXIT_BROKEN = 3;
  private static final int EXIT_DISK_FAILED = 4;

  private static volatile boolean ownsProcess;

  private Fatal() {}

  /** Declares that this process exists only to run one node, and so may be halted. */
  public static void ownProcess() {
    ownsProcess = true;
  }

  public static boolean ownsProcess() {
    return ownsProcess;
  }

  /**
   * Halts the process if the JVM itself failed. Netty's refusal to allocate a buffer is no such
   * failure.
   */
  public static void check(Throwable cause) {
    if (cause instanceof VirtualMachineError && !(cause instanceof OutOfDirectMemoryError)) {
      halt("the JVM failed: " + cause);
    }
  }

  /** Halts the process with status 3, and logs the stack trace. */
  public static void internalError(Throwable bug) {
    halt(
        bug instanceof VirtualMachineError ? "the JVM failed" : "internal error", bug, EXIT_BROKEN);
  }

  /** Halts the process with status 3. */
  public static void halt(String reason) {
    halt(reason, null, EXIT_BROKEN);
  }

  /**
   * Halts the process with status 4. After a failed write or fsync, the disk's contents are
   * unknown, and a retry may succeed without having written the data.
   */
  public static void diskFailed(String reason) {
    halt("its disk failed: " + reason, null, EXIT_DISK_FAILED);
  }

  /** Halts the process with status 1, like one that cannot start with its data. */
  public static void unusableData(String reason) {
    halt(reason, null, EXIT_UNUSABLE_DATA);
  }

  private static void halt(String reason, @Nullable Throwable cause, int status) {
    if (!ownsProcess) {
      NodeScope.fail(new IllegalStateException(reason, cause));
      LOG.error("this node has failed: {}", reason, cause);
      return;
    }
    try {
      StandardError.INSTANCE.keepAll();
      LOG.error("halting this node: {}", reason, cause);
      StandardError.INSTANCE.drain();
    } finally {
      Runtime.getRuntime().halt(status);
    }
  }
}
