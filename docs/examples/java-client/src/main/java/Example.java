import io.quorate.client.FencedLock;
import io.quorate.client.Operation;
import io.quorate.client.PrefixCache;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import java.time.Duration;

/** Takes the URLs of any nodes as arguments. */
public class Example {
  public static void main(String[] urls) throws InterruptedException {
    try (QuorateClient client = QuorateClient.connect(urls)) {
      client.write(Operation.put("greeting", "hello"), Quorum.of(2));
      System.out.println(client.get("greeting").orElseThrow().text());
      System.out.println("visits: " + client.increment("visits", 1));

      try (FencedLock lock = client.lock("report-lock", Duration.ofSeconds(10))) {
        // Applied only if the cluster still has this lock.
        lock.write(Operation.put("report", "done by holder " + lock.token()));
      }
      System.out.println(client.getFromFollower("report").orElseThrow().text());

      try (PrefixCache cache = client.cache("")) {
        System.out.println("cached: " + cache.entries().keySet());
      }
    }
  }
}
