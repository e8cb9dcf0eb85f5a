/** Plans, controls and inspects a cluster, whether its nodes are processes or containers. */
@NullMarked
package io.quorate.it.support.cluster;

import org.jspecify.annotations.NullMarked;
