/** The recent events of all nodes, and the audited writes. */
@NullMarked
package io.quorate.http.events;

import org.jspecify.annotations.NullMarked;
