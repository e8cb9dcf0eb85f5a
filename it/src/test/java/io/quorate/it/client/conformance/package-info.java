/** The Java client's driver for the conformance suite. */
@NullMarked
package io.quorate.it.client.conformance;

import org.jspecify.annotations.NullMarked;
