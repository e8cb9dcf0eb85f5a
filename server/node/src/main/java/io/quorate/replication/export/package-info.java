/** Streams a running node's state at one version as a snapshot file. */
@NullMarked
package io.quorate.replication.export;

import org.jspecify.annotations.NullMarked;
