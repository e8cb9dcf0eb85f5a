/**
 * A node's durable state: a write-ahead log of all changes, and snapshots that bound the log. Only
 * {@code LogThreads} has threads, and all file access goes through {@code Storage}.
 */
@NullMarked
package io.quorate.log;

import org.jspecify.annotations.NullMarked;
