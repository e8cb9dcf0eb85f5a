/** The HTTP client, the status of nodes, and the search for the leader. */
@NullMarked
package io.quorate.loadgen.engine.client;

import org.jspecify.annotations.NullMarked;
