/** Tests of leader changes: elections, promotions, switchovers and read leases. */
@NullMarked
package io.quorate.it.failover;

import org.jspecify.annotations.NullMarked;
