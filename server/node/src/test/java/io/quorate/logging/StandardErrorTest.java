package io.quorate.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The log while its reader stalls. */
final class StandardErrorTest {
  @Test
  @Timeout(60)
  void linesBeyondTheQueueAreDroppedAndCountedButNotTheLastOnes() throws Exception {
    CountDownLatch reads = new CountDownLatch(1);
    ByteArrayOutputStream read =
        new ByteArrayOutputStream() {
          @Override
          public void write(byte[] line) throws IOException {
            try {
              reads.await();
            } catch (InterruptedException stop) {
              throw new IOException(stop);
            }
            super.write(line);
          }
        };
    CompletableFuture<Long> reported = new CompletableFuture<>();
    StandardError log = new StandardError(4);
    log.startQueueing(read, reported::complete);

    for (String line : List.of("1\n", "2\n", "3\n", "4\n", "5\n")) {
      log.write(line.getBytes(StandardCharsets.UTF_8));
    }
    log.keepAll();
    log.write("fatal\n".getBytes(StandardCharsets.UTF_8));
    log.drain(); // gives up
    assertThat(log.droppedLines()).isEqualTo(3);

    reads.countDown();
    assertThat(reported.get()).isEqualTo(3);
    assertThat(read.toString(StandardCharsets.UTF_8)).isEqualTo("1\n2\nfatal\n");
  }

  @Test
  @Timeout(60)
  void bulkLinesLeaveHalfOfTheQueueAndAreReportedAsDropped() throws Exception {
    Semaphore reads = new Semaphore(0);
    ByteArrayOutputStream stalled =
        new ByteArrayOutputStream() {
          @Override
          public void write(byte[] line) {
            reads.acquireUninterruptibly();
          }
        };
    CompletableFuture<Long> reported = new CompletableFuture<>();
    StandardError log = new StandardError(10);
    log.startQueueing(stalled, reported::complete);

    assertThat(log.admitBulkLine()).isTrue();
    log.write(new byte[6]);
    assertThat(log.admitBulkLine()).isFalse();
    log.write(new byte[4]);
    reads.release(2);

    assertThat(reported.get()).isEqualTo(1);
  }
}
