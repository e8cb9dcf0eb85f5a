/**
 * What a node holds and knows in every role: its epoch, what it has applied, the newest writes, and
 * snapshots that it sends and receives.
 */
@NullMarked
package io.quorate.core.state;

import org.jspecify.annotations.NullMarked;
