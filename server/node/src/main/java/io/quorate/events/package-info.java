/** A node's recent events, roles and write rates, and their merging over a cluster. */
@NullMarked
package io.quorate.events;

import org.jspecify.annotations.NullMarked;
