package io.quorate.events;

import java.util.Locale;

/** What an operator can request of a cluster. */
public enum AdminOperation {
  MEMBERS,
  SWITCHOVER,
  PROMOTION,
  SETTINGS;

  /** How a request has ended. */
  public enum Outcome {
    DONE,
    REFUSED,
    /** The change may still be made. */
    UNKNOWN;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
