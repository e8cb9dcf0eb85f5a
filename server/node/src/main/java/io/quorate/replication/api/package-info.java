/** What a replica offers to HTTP and to the node's start-up. */
@NullMarked
package io.quorate.replication.api;

import org.jspecify.annotations.NullMarked;
