/** Finds the nodes of a cluster, and chooses where a request goes. */
@NullMarked
package io.quorate.client.cluster;

import org.jspecify.annotations.NullMarked;
