/**
 * What goes wrong during the storm. {@code Faults} schedules each kind of fault at random times.
 * {@code FaultScenarios} has the sequences that chance would not produce, and in a swarm {@code
 * Reactions} lets {@code AimedFaults} follow an event at once.
 *
 * <p>The {@code Operator} promotes nodes, changes the cluster and repairs it, and knows only what
 * the nodes report.
 */
@NullMarked
package io.quorate.core.sim.faults;

import org.jspecify.annotations.NullMarked;
