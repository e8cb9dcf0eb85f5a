/** Confirmed writes as server-sent events. */
@NullMarked
package io.quorate.http.watch;

import org.jspecify.annotations.NullMarked;
