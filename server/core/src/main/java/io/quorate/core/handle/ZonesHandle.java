package io.quorate.core.handle;

/** The zones of a leader's followers. */
public interface ZonesHandle {

  String of(int follower);

  int possible();
}
