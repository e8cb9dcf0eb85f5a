/**
 * Runs a node's core on its event loop, whatever its role: passes requests, time and replies to the
 * core, and performs the effects that the core requests.
 */
@NullMarked
package io.quorate.replication;

import org.jspecify.annotations.NullMarked;
