/** The one table of responses that wait for evidence. Start at {@code PendingResponses}. */
@NullMarked
package io.quorate.core.response;

import org.jspecify.annotations.NullMarked;
