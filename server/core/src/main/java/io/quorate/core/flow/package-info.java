/**
 * Back pressure, behind {@code FlowControl}. It decides only when a write is proposed, so it
 * protects latency and never data. See docs/internals/flow-control.md.
 */
@NullMarked
package io.quorate.core.flow;

import org.jspecify.annotations.NullMarked;
