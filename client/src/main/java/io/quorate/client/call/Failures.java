package io.quorate.client.call;

import io.quorate.client.UnavailableException;

/** The client's own reasons to end a call. */
public final class Failures {
  private Failures() {}

  public static UnavailableException closed() {
    return new UnavailableException("the client is closed");
  }

  public static UnavailableException interrupted() {
    return new UnavailableException("the call was interrupted");
  }

  public static UnavailableException noThread() {
    return new UnavailableException("the process is at its limit of threads");
  }

  public static UnavailableException waitedTooLong() {
    return new UnavailableException(
        "the call has timed out behind others that the cluster has not served");
  }

  static UnavailableException waitedForFunction() {
    return new UnavailableException(
        "the call has timed out behind an update or a transaction whose function has not returned;"
            + " that function must not wait for a call that a callback makes");
  }
}
