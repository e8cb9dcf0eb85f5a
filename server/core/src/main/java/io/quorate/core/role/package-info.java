/** The role state machine: follower, candidate and leader. Start at {@code RoleState}. */
@NullMarked
package io.quorate.core.role;

import org.jspecify.annotations.NullMarked;
