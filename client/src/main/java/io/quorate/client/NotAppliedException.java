package io.quorate.client;

import org.jspecify.annotations.Nullable;

/** The call has changed nothing, and never will. */
public abstract sealed class NotAppliedException extends QuorateException
    permits ConditionFailedException,
        HistoryGoneException,
        LockLostException,
        RejectedException,
        UnavailableException {
  private static final long serialVersionUID = 1;

  NotAppliedException(String message, @Nullable String code) {
    super(message, code);
  }
}
