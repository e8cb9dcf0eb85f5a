package io.quorate.client.http;

/** The client's threads, which never keep the JVM running. */
public final class Threads {
  private Threads() {}

  /** A new thread that has not been started. */
  public static Thread daemon(String purpose, Runnable task) {
    Thread thread = new Thread(task, "quorate-" + purpose);
    thread.setDaemon(true);
    return thread;
  }
}
