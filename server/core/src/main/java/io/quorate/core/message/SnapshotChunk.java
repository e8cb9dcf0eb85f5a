package io.quorate.core.message;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import java.util.List;

/**
 * A chunk of a full or incremental snapshot of a node's store.
 *
 * @param process the intended receiver; any other process refuses the chunk
 * @param number 0, 1, 2 … within the snapshot
 * @param last whether this chunk completes the snapshot
 * @param mutations the entries of the chunk's keys, tombstones included
 */
public record SnapshotChunk(
    SnapshotHead head,
    ProcessIdentity process,
    int number,
    boolean last,
    List<Mutation> mutations) {}
