package io.quorate.client;

import io.quorate.client.http.Diagnosis;

/** The cluster could not be reached, or could not serve the call before its deadline. */
public final class UnavailableException extends NotAppliedException {
  private static final long serialVersionUID = 1;

  private final Diagnosis diagnosis;

  UnavailableException(String message) {
    this(message, Diagnosis.OTHER);
  }

  UnavailableException(String message, Diagnosis diagnosis) {
    super(message);
    this.diagnosis = diagnosis;
  }

  static UnavailableException closed() {
    return new UnavailableException("the client is closed");
  }

  static UnavailableException interrupted() {
    return new UnavailableException("the call was interrupted");
  }

  static UnavailableException waitedTooLong() {
    return new UnavailableException(
        "the call has timed out behind others that the cluster has not served");
  }

  static UnavailableException waitedForFunction() {
    return new UnavailableException(
        "the call has timed out behind an update or a transaction whose function has not returned;"
            + " that function must not wait for a call that a callback makes");
  }

  UnavailableException copy() {
    return new UnavailableException(String.valueOf(getMessage()), diagnosis);
  }

  /** The likely cause. */
  public Diagnosis diagnosis() {
    return diagnosis;
  }
}
