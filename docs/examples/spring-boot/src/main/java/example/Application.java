package example;

import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.client.PrefixCache;
import io.quorate.client.QuorateClient;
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

  /** An exception of status() counts as down, too. */
  @Bean
  HealthIndicator clusterHealthIndicator(QuorateClient quorate) {
    return () -> (quorate.status().hasLeader() ? Health.up() : Health.down()).build();
  }
}
