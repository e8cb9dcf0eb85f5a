/**
 * The commands that show what a cluster is doing: {@code top}, {@code du}, {@code holder} and
 * {@code events}. Each talks to one node, which gathers what it needs from the others.
 */
@NullMarked
package io.quorate.cli.inspect;

import org.jspecify.annotations.NullMarked;
