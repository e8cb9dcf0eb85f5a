/**
 * Endpoints for operators, monitoring and peers: status, settings, roles, metrics, snapshots and
 * replication.
 */
@NullMarked
package io.quorate.http.admin;

import org.jspecify.annotations.NullMarked;
