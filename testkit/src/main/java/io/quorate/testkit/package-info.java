/** Real Quorate nodes inside the JVM of an application's tests. */
@NullMarked
package io.quorate.testkit;

import org.jspecify.annotations.NullMarked;
