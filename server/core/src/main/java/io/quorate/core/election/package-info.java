/** One election, from the pre-vote to the new epoch, and when the next one starts. */
@NullMarked
package io.quorate.core.election;

import org.jspecify.annotations.NullMarked;
