/** Values that describe a node and its cluster: addresses, identity and settings. */
@NullMarked
package io.quorate.cluster;

import org.jspecify.annotations.NullMarked;
