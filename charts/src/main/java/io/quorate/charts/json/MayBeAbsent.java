package io.quorate.charts.json;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** A component whose field may be missing. It then reads as null if nullable, or else as empty. */
@Retention(RetentionPolicy.RUNTIME)
public @interface MayBeAbsent {}
