package io.quorate.jmh;

import io.netty.util.concurrent.DefaultEventExecutorGroup;
import io.netty.util.concurrent.DefaultThreadFactory;

/**
 * Runs benchmarks on threads that Netty treats as event loop threads, like a node's. On other
 * threads, its pools of buffers and objects work differently. JMH creates this executor if {@link
 * #EXECUTOR} and {@link #EXECUTOR_CLASS} are given.
 */
public final class LoopThreads extends DefaultEventExecutorGroup {

  /** Makes JMH use a custom executor. */
  public static final String EXECUTOR = "-Djmh.executor=CUSTOM";

  /** Makes JMH use this class. */
  public static final String EXECUTOR_CLASS = "-Djmh.executor.class=io.quorate.jmh.LoopThreads";

  /** Stops Netty from tracking buffers, as in a node. */
  public static final String NO_LEAK_DETECTION = "-Dio.netty.leakDetection.level=disabled";

  /** For JMH to call. */
  public LoopThreads(int threads, String name) {
    super(threads, new DefaultThreadFactory(name, true));
  }
}
