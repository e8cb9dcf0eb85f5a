/** Which cluster a node belongs to, and how nodes compare that. */
@NullMarked
package io.quorate.core.identity;

import org.jspecify.annotations.NullMarked;
