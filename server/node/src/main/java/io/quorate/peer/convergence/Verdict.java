package io.quorate.peer.convergence;

import io.quorate.core.compare.DifferingKeys;
import io.quorate.core.compare.Standing;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;

/**
 * What a leader tells one process at the end of a comparison.
 *
 * @param keys in which the process differs from a majority
 * @param allAgree whether all nodes were compared, and are equal
 */
public record Verdict(
    Leadership leadership,
    ProcessIdentity process,
    Standing standing,
    DifferingKeys keys,
    boolean allAgree) {}
