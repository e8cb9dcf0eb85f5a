package io.quorate.client.thread;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.util.BufferRecycler;
import java.lang.ref.WeakReference;

/**
 * Holds each thread's JSON buffers weakly. Jackson holds them softly, so a container's threads
 * would keep the class loader of a stopped application until memory runs short.
 */
public final class WeakBuffersFactory extends JsonFactory {
  private static final long serialVersionUID = 1;

  private static final ThreadLocal<WeakReference<BufferRecycler>> BUFFERS = new ThreadLocal<>();

  @Override
  public BufferRecycler _getBufferRecycler() {
    WeakReference<BufferRecycler> known = BUFFERS.get();
    BufferRecycler buffers = known == null ? null : known.get();
    if (buffers == null) {
      buffers = new BufferRecycler();
      BUFFERS.set(new WeakReference<>(buffers));
    }
    return buffers;
  }
}
