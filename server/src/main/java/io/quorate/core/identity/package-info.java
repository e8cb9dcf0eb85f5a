/** Which cluster a node belongs to, and what it tells other nodes about that. */
@NullMarked
package io.quorate.core.identity;

import org.jspecify.annotations.NullMarked;
