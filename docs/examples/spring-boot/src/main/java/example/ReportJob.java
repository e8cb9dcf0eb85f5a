package example;

import io.quorate.client.FencedLock;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import java.time.Duration;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Runs every second, on the one instance that holds the lock. */
@Component
class ReportJob {
  private final QuorateClient quorate;

  /** Kept between runs, so that no other instance runs the job in the same second. */
  private FencedLock lock;

  ReportJob(QuorateClient quorate) {
    this.quorate = quorate;
  }

  @Scheduled(fixedDelay = 1_000)
  synchronized void run() throws InterruptedException {
    if (lock == null || !lock.isHeld()) {
      Duration ttl = Duration.ofSeconds(30);
      lock = quorate.tryLock("locks/report", ttl, Duration.ZERO, Quorum.AUTO).orElse(null);
    }
    if (lock != null) {
      // The cluster refuses this write if the instance has lost the lock, as during a long pause.
      lock.write(Operation.add("reports", 1));
    }
  }
}
