/** The scripts in {@code .ci}, and the files of a release. */
@NullMarked
package io.quorate.it.release;

import org.jspecify.annotations.NullMarked;
