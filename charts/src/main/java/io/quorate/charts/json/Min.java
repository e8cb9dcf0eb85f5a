package io.quorate.charts.json;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The smallest value that is read for an integer component, instead of 0. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Min {
  long value();
}
