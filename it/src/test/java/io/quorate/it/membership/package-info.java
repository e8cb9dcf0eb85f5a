/** Tests of cluster bootstrap, cluster identity, membership changes and spares. */
@NullMarked
package io.quorate.it.membership;

import org.jspecify.annotations.NullMarked;
