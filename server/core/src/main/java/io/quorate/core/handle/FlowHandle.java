package io.quorate.core.handle;

/** What flow control must know about the links. */
public interface FlowHandle {

  void setInjectedDelay(int follower, long nanos);
}
