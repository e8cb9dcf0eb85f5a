/** Attributes a leader's writes to their clients: the audited writes, and the holders of locks. */
@NullMarked
package io.quorate.audit;

import org.jspecify.annotations.NullMarked;
