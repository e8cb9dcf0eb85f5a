package io.quorate.node.control;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.log.Log;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when files are deleted under the running node. The node then takes no further part in its
 * cluster. It does not exit, because its memory may have the last copy of the data.
 *
 * <p>Also measures the free space, so that no event loop has to wait for the file system.
 */
public final class DataDirectoryMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(DataDirectoryMonitor.class);
  private static final long CHECK_MILLIS = 1_000;

  private final Log log;
  private final Path directory;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("data-directory", true));
  private boolean noticed;

  public DataDirectoryMonitor(Log log, Path directory) {
    this.log = log;
    this.directory = directory;
  }

  public void start() {
    thread.scheduleWithFixedDelay(this::check, CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void check() {
    String file = log.checkFiles();
    if (file == null) {
      log.space().measure();
      return;
    }
    if (!noticed) {
      noticed = true;
      LOG.error(
          "DATA_DIR: {} was deleted from {}, so this node accepts no more writes, and a restart loses its data;"
              + " unless other nodes have the data, save GET /v1/snapshot first",
          file,
          directory);
    } else {
      // The writes that were in progress have completed, so a snapshot does not wait for them.
      log.abandon();
      stop();
    }
  }

  public void stop() {
    thread.shutdown();
  }
}
