/**
 * The replication core: a state machine without threads, clocks, files, sockets or randomness. Time
 * is an argument, and effects leave through the ports in {@code data}. Start at {@code Node}.
 *
 * <p>Other modules use this package, the interfaces in {@code handle}, and the packages of values
 * and stored data. The server's {@code ArchitectureTest} keeps them out of the protocol's packages.
 *
 * <p>For readers who know Raft: an <em>epoch</em> is a term, a <em>version</em> is a log index, and
 * a <em>revision</em> is the pair of both. A write is <em>confirmed</em> (committed) once the
 * number of followers that it requested have acknowledged it, so writes may be confirmed, and
 * applied, out of order. A node has <em>entered</em> an epoch once its state matches the state with
 * which that epoch's leader began.
 */
@NullMarked
package io.quorate.core;

import org.jspecify.annotations.NullMarked;
