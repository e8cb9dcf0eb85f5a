package io.quorate.charts.json;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The unit of a floating-point component, or of all those of a record, for error messages. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Unit {
  String value();
}
