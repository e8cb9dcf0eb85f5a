package io.quorate.node;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import java.util.concurrent.CompletableFuture;

/**
 * Wraps Netty's io_uring handler so that no read is pending when it frees its buffers.
 *
 * <p>At shutdown, Netty 4.2.21 cancels its read of the wake-up eventfd and frees the read's buffer
 * without waiting for the completion. The kernel may still write there, which corrupts the native
 * heap and aborts the JVM. Netty does wait for the read if a wake-up is pending, so {@link
 * #destroy} causes one.
 */
record DrainingIoHandler(IoHandler delegate) implements IoHandler {

  @Override
  public void initialize() {
    delegate.initialize();
  }

  @Override
  public int run(IoHandlerContext context) {
    return delegate.run(context);
  }

  @Override
  public IoRegistration register(IoHandle handle) throws Exception {
    return delegate.register(handle);
  }

  @Override
  public void wakeup() {
    delegate.wakeup();
  }

  @Override
  public boolean isCompatible(Class<? extends IoHandle> handleType) {
    return delegate.isCompatible(handleType);
  }

  @Override
  public void prepareToDestroy() {
    delegate.prepareToDestroy();
  }

  @Override
  public void destroy() {
    // The handler ignores a wake-up from its own thread.
    CompletableFuture.runAsync(delegate::wakeup).join();
    delegate.destroy();
  }
}
