package io.quorate.core.message;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import java.util.List;

/**
 * The leader's request to apply mutations, which may be in any version order.
 *
 * @param process the intended receiver; any other process refuses the request
 * @param confirmedVersion all versions through this one are confirmed
 * @param tombstoneFloor tombstones at or below this version may be removed
 */
public record Append(
    Leadership leadership,
    ProcessIdentity process,
    long confirmedVersion,
    long tombstoneFloor,
    List<Mutation> mutations) {}
