/** Reads the keys of a running cluster as they were at one moment, for {@code quorate export}. */
@NullMarked
package io.quorate.admin.exporter;

import org.jspecify.annotations.NullMarked;
