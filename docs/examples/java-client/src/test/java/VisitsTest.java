import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.client.QuorateClient;
import io.quorate.testkit.QuorateExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class VisitsTest {
  @RegisterExtension final QuorateExtension quorate = new QuorateExtension(3);

  @Test
  void countSurvivesAFailover() {
    QuorateClient client = quorate.client();
    client.increment("visits", 1);

    quorate.cluster().killLeader();

    assertEquals(2, client.increment("visits", 1));
  }
}
