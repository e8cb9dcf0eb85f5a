package io.quorate.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Credentials;
import io.quorate.access.Credentials.Settings;
import io.quorate.access.Credentials.Tls;
import io.quorate.access.Login;
import io.quorate.access.Secrets;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CallerTest {

  private static final String CLUSTER = Secrets.newToken();

  @TempDir private Path directory = Path.of("");

  private Caller caller() throws Exception {
    Path clients = Files.writeString(directory.resolve("clients"), "");
    return new Caller(
        Credentials.read(new Settings(Tls.OFF, null, null, null, CLUSTER, null, clients), null),
        new InetSocketAddress("192.0.2.1", 1),
        new InetSocketAddress("192.0.2.1", 2));
  }

  @Test
  void certificateAuthenticatesANodeRegardlessOfItsToken() throws Exception {
    Caller caller = caller();
    List<String> unknown = List.of("Bearer unknown");
    assertThat(caller.login(List.of(), false).node()).isFalse();
    assertThat(caller.login(unknown, false)).isEqualTo(Login.UNKNOWN);
    assertThat(caller.login(List.of("Bearer " + CLUSTER), false)).isEqualTo(Login.NODE);

    caller.encrypted(true);
    assertThat(caller.login(List.of(), false)).isEqualTo(Login.NODE);
    assertThat(caller.login(unknown, false)).isEqualTo(Login.NODE);
    assertThat(caller.login(List.of(), true).node()).isFalse();
    assertThat(caller.login(unknown, true)).isEqualTo(Login.UNKNOWN);
  }

  @Test
  void connectionFromAnAddressOfThisNodeIsLocal() throws Exception {
    assertThat(caller().isLocal()).isTrue();
    InetSocketAddress here = new InetSocketAddress("192.0.2.2", 2);
    InetSocketAddress from = new InetSocketAddress("192.0.2.1", 1);
    assertThat(new Caller(Credentials.UNSECURED, from, here).isLocal()).isFalse();
    InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    assertThat(new Caller(Credentials.UNSECURED, loopback, here).isLocal()).isTrue();
  }
}
