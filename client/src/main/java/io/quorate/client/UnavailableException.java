package io.quorate.client;

import io.quorate.client.http.Diagnosis;
import org.jspecify.annotations.Nullable;

/** The cluster could not be reached, or could not serve the call before its deadline. */
public final class UnavailableException extends NotAppliedException {
  private static final long serialVersionUID = 1;

  private final Diagnosis diagnosis;

  /** With the diagnosis {@link Diagnosis#OTHER}. */
  public UnavailableException(String message) {
    this(message, Diagnosis.OTHER);
  }

  /** With the likely cause. */
  public UnavailableException(String message, Diagnosis diagnosis) {
    this(message, diagnosis, null);
  }

  /** With the likely cause, and the {@link #code} of the last attempt. */
  public UnavailableException(String message, Diagnosis diagnosis, @Nullable String code) {
    super(message, code);
    this.diagnosis = diagnosis;
  }

  /** The likely cause. */
  public Diagnosis diagnosis() {
    return diagnosis;
  }
}
