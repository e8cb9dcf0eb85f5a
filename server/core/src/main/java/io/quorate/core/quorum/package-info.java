/**
 * What a leader concludes from its followers: the minimum write quorum, the read lease and the
 * quorum marks.
 */
@NullMarked
package io.quorate.core.quorum;

import org.jspecify.annotations.NullMarked;
