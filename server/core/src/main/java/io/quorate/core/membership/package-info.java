/** Changes that a leader makes on request: membership changes and switchovers. */
@NullMarked
package io.quorate.core.membership;

import org.jspecify.annotations.NullMarked;
