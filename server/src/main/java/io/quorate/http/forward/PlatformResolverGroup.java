package io.quorate.http.forward;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import io.quorate.replication.link.NameResolver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

/** Adapts the non-blocking {@link NameResolver} of the replication links for Netty bootstraps. */
final class PlatformResolverGroup extends AddressResolverGroup<InetSocketAddress> {

  private final long timeoutNanos;

  PlatformResolverGroup(long timeoutNanos) {
    this.timeoutNanos = timeoutNanos;
  }

  @Override
  protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
    return new InetNameResolver(executor) {
      @Override
      protected void doResolve(String host, Promise<InetAddress> promise) {
        NameResolver.PLATFORM
            .resolve(host, timeoutNanos)
            .whenComplete(
                (address, failure) -> {
                  if (failure == null) {
                    promise.setSuccess(address);
                  } else {
                    promise.setFailure(failure);
                  }
                });
      }

      @Override
      protected void doResolveAll(String host, Promise<List<InetAddress>> promise) {
        promise.setFailure(new UnsupportedOperationException("one address is enough"));
      }
    }.asAddressResolver();
  }
}
