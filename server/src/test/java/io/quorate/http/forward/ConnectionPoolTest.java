package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.Promise;
import org.junit.jupiter.api.Test;

final class ConnectionPoolTest {
  private final Channel channel = new EmbeddedChannel();
  private final ConnectionPool pool =
      new ConnectionPool(1, () -> channel.eventLoop().newSucceededFuture(channel), any -> true);

  @Test
  void releasedConnectionGoesToTheOldestWaiterThatHasNotWithdrawn() {
    Promise<Channel> holder = acquire();
    Promise<Channel> withdrawn = acquire();
    Promise<Channel> next = acquire();
    Promise<Channel> last = acquire();
    pool.withdraw(withdrawn);
    pool.release(holder.getNow());

    assertThat(withdrawn.isDone()).isFalse();
    assertThat(next.isSuccess()).isTrue();
    assertThat(last.isDone()).isFalse();
  }

  private Promise<Channel> acquire() {
    Promise<Channel> promise = channel.eventLoop().newPromise();
    pool.acquire(promise);
    return promise;
  }
}
