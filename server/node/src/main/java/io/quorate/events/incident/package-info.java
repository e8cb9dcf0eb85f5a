/** Groups the events of a cluster into incidents and administrative acts. */
@NullMarked
package io.quorate.events.incident;

import org.jspecify.annotations.NullMarked;
