package example;

import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.client.PrefixCache;
import io.quorate.client.QuorateClient;
import java.time.Duration;
import java.time.Instant;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

@SpringBootApplication
@EnableScheduling
public class Application {
  /** Longer than a failover. */
  private static final Duration MAX_STALENESS = Duration.ofSeconds(30);

  public static void main(String[] args) {
    SpringApplication.run(Application.class, args);
  }

  /** Spring closes the client at shutdown, which releases its locks. */
  @Bean
  QuorateClient quorate(@Value("${quorate.urls}") String urls, MeterRegistry registry) {
    return QuorateClient.builder(urls).listener(new QuorateMetrics(registry)).build();
  }

  /** Follows the keys under config/. A read never blocks, so WebFlux's threads may call it. */
  @Bean
  PrefixCache settings(QuorateClient quorate) {
    return quorate.cache("config/");
  }

  /** Down if the settings may be outdated, as in an outage or with a revoked token. */
  @Bean
  HealthIndicator settingsHealthIndicator(PrefixCache settings) {
    return () -> settings.staleSince().map(Application::staleHealth).orElse(Health.up().build());
  }

  static Health staleHealth(Instant since) {
    boolean tolerable = since.isAfter(Instant.now().minus(MAX_STALENESS));
    return (tolerable ? Health.up() : Health.down()).withDetail("staleSince", since).build();
  }
}
