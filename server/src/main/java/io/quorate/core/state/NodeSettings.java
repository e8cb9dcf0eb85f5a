package io.quorate.core.state;

import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's settings at its start.
 *
 * @param configured the nodes of the cluster, on the node that is configured to lead. It does,
 *     unless its state says that it followed last. Null on the others
 * @param startQuorum without disks: followers that must have answered before it leads
 * @param durable whether the nodes have disks
 * @param automatic whether, by now, nodes with disks elect a new leader by themselves
 * @param minWriteQuorum the least write quorum that writes may ask for
 * @param leaseNanos how long a reply to a heartbeat allows confirmed reads, the same on all nodes;
 *     0 without disks
 * @param owedNanos how long a lease that an earlier process of this node gave may still run; at
 *     least {@code leaseNanos}
 * @param wall the machine's wall clock
 * @param ids random numbers
 */
public record NodeSettings(
    ProcessIdentity process,
    @Nullable Membership configured,
    int startQuorum,
    boolean durable,
    BooleanSupplier automatic,
    int minWriteQuorum,
    long leaseNanos,
    long owedNanos,
    LeaderLimits limits,
    WallClock wall,
    LongSupplier ids) {}
