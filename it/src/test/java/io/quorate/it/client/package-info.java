/** The Java client, against real nodes. */
@NullMarked
package io.quorate.it.client;

import org.jspecify.annotations.NullMarked;
