package io.quorate.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Client;
import io.quorate.access.Credentials;
import io.quorate.access.Secrets;
import io.quorate.error.ErrorCode;
import io.quorate.http.Wire;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which address the leader believes. No test opens a connection. */
final class ForwardedForTest {
  private static final String TOKEN = Secrets.newToken();
  private static final Client ORIGINAL = new Client("shop", "192.0.2.7", false);
  private static final Client VIA_SENDER = new Client("shop", "192.0.2.1", true);

  private static Caller caller(String address, String clusterToken) throws Exception {
    Credentials credentials =
        Credentials.read(
            new Credentials.Settings(
                Credentials.Tls.OFF, null, null, null, clusterToken, null, null),
            null);
    credentials.close();
    return new Caller(credentials, new InetSocketAddress(address, 1), null);
  }

  @Test
  void clusterTokenSignsOneAddress() throws Exception {
    String signed = caller("192.0.2.7", TOKEN).forwardedFor();
    String foreign = caller("192.0.2.7", Secrets.newToken()).forwardedFor();
    Caller sender = caller("192.0.2.1", TOKEN);

    assertThat(signed).doesNotContain(TOKEN);
    assertThat(sender.client("shop", signed)).isEqualTo(ORIGINAL);
    for (String unproven : List.of("192.0.2.7", signed.replace(".7 ", ".8 "), foreign)) {
      assertThat(sender.client("shop", unproven)).isEqualTo(VIA_SENDER);
    }
  }

  @Test
  void nodeCertificateNeedsNoSignature() throws Exception {
    Caller sender = caller("192.0.2.1", TOKEN);
    sender.encrypted(true);

    assertThat(sender.client("shop", "192.0.2.7")).isEqualTo(ORIGINAL);
  }

  @Test
  void onlyAnAddressIsAccepted() throws Exception {
    Caller sender = caller("192.0.2.1", "");

    assertThat(sender.client("shop", "fe80::1%text").address()).isEqualTo("fe80::1");
    for (String other : List.of("true", "", "host.example", "1.2.3", "[", "[]", ":::", "%")) {
      assertThat(sender.client("shop", other)).as(other).isEqualTo(VIA_SENDER);
    }
  }

  @Test
  void signatureIsATruncatedHmacSha256() throws Exception {
    assertThat(caller("192.0.2.7", "0123456789abcdef").forwardedFor())
        .isEqualTo("192.0.2.7 6f604dc22a0fe9ec010382afbd3c7492");
  }

  @Test
  void clientOutlastsTheHeadersOfItsRequest() {
    List<Exchange> exchanges = new ArrayList<>();
    var recording = Routes.Match.other(Permission.NOTHING, exchanges::add, 0);
    Wire wire =
        new Wire(new Routes(null, new HttpCounts(), route -> recording), HttpOptions.DEFAULT);
    wire.send(Wire.request("GET", "/first", ""));
    wire.send(
        Wire.request(
            "GET", "/second", "", "Quorate-Forwarded: 192.0.2.7", "Padding: " + "x".repeat(3_000)));
    Exchange second = exchanges.get(1);

    second.refuse(Problem.of(ErrorCode.QUEUE_TIMEOUT, "timed out"));
    wire.runTasks();
    wire.channel.close();

    assertThat(second.request().headers().isEmpty()).isTrue();
    assertThat(second.client().address()).isEqualTo("192.0.2.7");
  }
}
