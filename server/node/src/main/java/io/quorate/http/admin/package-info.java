/** An operator's requests: settings, members, promotion, switchover and snapshots. */
@NullMarked
package io.quorate.http.admin;

import org.jspecify.annotations.NullMarked;
