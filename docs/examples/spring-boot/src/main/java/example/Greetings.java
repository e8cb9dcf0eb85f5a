package example;

import io.quorate.client.KeyValue;
import io.quorate.client.PrefixCache;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Greetings {
  private final PrefixCache settings;

  Greetings(PrefixCache settings) {
    this.settings = settings;
  }

  @GetMapping("/greeting")
  String greeting() {
    return settings.get("config/greeting").map(KeyValue::text).orElse("hello");
  }
}
