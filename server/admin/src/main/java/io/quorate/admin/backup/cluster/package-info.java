/** Reads a cluster's status, snapshots and writes over HTTP. */
@NullMarked
package io.quorate.admin.backup.cluster;

import org.jspecify.annotations.NullMarked;
