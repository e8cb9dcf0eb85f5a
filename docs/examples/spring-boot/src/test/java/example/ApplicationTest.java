package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.client.PrefixCache;
import io.quorate.client.QuorateClient;
import io.quorate.testkit.QuorateExtension;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest
@DirtiesContext // stops the scheduled job with the class
class ApplicationTest {
  @RegisterExtension static final QuorateExtension QUORATE = new QuorateExtension();

  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  @DynamicPropertySource
  static void urls(DynamicPropertyRegistry properties) {
    properties.add("quorate.urls", () -> QUORATE.cluster().urls());
  }

  @Test
  void greetingFollowsItsKey(@Autowired Greetings greetings) {
    assertThat(greetings.greeting()).isEqualTo("hello");
    QUORATE.client().put("config/greeting", "ahoy");
    await().atMost(MAX_WAIT).until(() -> greetings.greeting().equals("ahoy"));
  }

  @Test
  void secondInstanceLeavesTheJobToTheFirst(@Autowired ReportJob first) throws Exception {
    try (QuorateClient other = QuorateClient.connect(QUORATE.cluster().urls())) {
      synchronized (first) { // holds back the scheduled runs
        first.run();
        String reports = other.get("reports").orElseThrow().text();
        new ReportJob(other).run();
        assertThat(other.get("reports").orElseThrow().text()).isEqualTo(reports);
      }
    }
  }

  @Test
  void healthSaysSinceWhenTheSettingsAreStale() {
    PrefixCache settings = QUORATE.client().cache("config/");
    HealthIndicator indicator = new Application().settingsHealthIndicator(settings);
    await().atMost(MAX_WAIT).until(() -> indicator.health().equals(Health.up().build()));
    settings.close();
    assertThat(indicator.health().getDetails()).containsKey("staleSince");
  }

  @Test
  void healthIsDownOnlyOnceTheSettingsHaveBeenStaleForLong() {
    Instant now = Instant.now();
    assertThat(Application.staleHealth(now).getStatus()).isEqualTo(Status.UP);
    assertThat(Application.staleHealth(now.minusSeconds(31)).getStatus()).isEqualTo(Status.DOWN);
  }
}
