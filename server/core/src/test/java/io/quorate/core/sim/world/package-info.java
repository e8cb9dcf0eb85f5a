/**
 * What the core runs on. {@code SimWorld} holds the parts of one simulation, and {@code Plan} its
 * parameters. Each {@code SimNode} hosts the core with a {@code SimDisk} and a {@code SimLink} to
 * each other node. Messages cross the {@code SimNetwork}.
 *
 * <p>Everything happens as an event on the {@code Timeline}, and each random choice comes from
 * {@code SimWorld.randomFor}, so a seed repeats exactly. The world reports what happens to the
 * oracle and to each {@code Observer}, and counts each {@code SimEvent}.
 */
@NullMarked
package io.quorate.core.sim.world;

import org.jspecify.annotations.NullMarked;
