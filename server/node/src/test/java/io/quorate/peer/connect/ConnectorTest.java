package io.quorate.peer.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.Promise;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Connections to a name with three addresses, in virtual time and without sockets. */
final class ConnectorTest {
  private final EmbeddedChannel clock = new EmbeddedChannel();

  /** By the last octet of the address. */
  private final Map<Integer, ChannelPromise> attempts = new HashMap<>();

  /** Each test has its own port, because demoted addresses are remembered. */
  private Promise<Channel> connect(int port) throws UnknownHostException {
    clock.freezeTime();
    attempts.clear();
    List<InetAddress> addresses = new ArrayList<>();
    for (byte octet = 1; octet <= 3; octet++) {
      addresses.add(InetAddress.getByAddress(new byte[] {127, 0, 0, octet}));
    }
    Promise<Channel> result = clock.eventLoop().newPromise();
    new Connector(clock.eventLoop(), this::dial, result).start(addresses, port);
    return result;
  }

  private ChannelPromise dial(InetSocketAddress address) {
    ChannelPromise attempt = new EmbeddedChannel().newPromise();
    attempts.put((int) address.getAddress().getAddress()[3], attempt);
    return attempt;
  }

  private ChannelPromise attempt(int octet) {
    return Objects.requireNonNull(attempts.get(octet), "the address was not tried");
  }

  private void elapseAttemptDelay() {
    clock.advanceTimeBy(250, TimeUnit.MILLISECONDS);
    clock.runScheduledPendingTasks();
  }

  @Test
  void silentAddressIsOvertakenAndThenTriedLast() throws UnknownHostException {
    Promise<Channel> result = connect(1);
    elapseAttemptDelay();
    attempt(2).setSuccess();
    elapseAttemptDelay();

    assertThat(result.getNow()).isSameAs(attempt(2).channel());
    assertThat(attempt(1).channel().isOpen()).isFalse();
    assertThat(attempts).containsOnlyKeys(1, 2);
    connect(1);
    assertThat(attempts).containsOnlyKeys(2);
  }

  @Test
  void slowAddressWinsIfTheOthersFail() throws UnknownHostException {
    Promise<Channel> result = connect(2);
    elapseAttemptDelay();
    attempt(2).setFailure(new ConnectException());
    attempt(3).setFailure(new ConnectException());
    attempt(1).setSuccess();

    assertThat(result.getNow()).isSameAs(attempt(1).channel());
  }

  @Test
  void connectionFailsOnceAllAddressesHave() throws UnknownHostException {
    Promise<Channel> result = connect(3);
    for (int octet = 1; octet <= 3; octet++) {
      assertThat(result.isDone()).isFalse();
      attempt(octet).setFailure(new ConnectException());
    }
    assertThat(result.cause()).isInstanceOf(ConnectException.class);
  }
}
