package io.quorate.core.state;

import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.identity.ClientAccess;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's settings at startup.
 *
 * @param configured the cluster's nodes, on the node that is configured to lead; null on the
 *     others. That node leads unless it was a follower before it restarted
 * @param startQuorum without disks: how many followers must have responded before the node leads
 * @param durable whether the nodes have disks
 * @param automatic whether automatic failover is currently enabled; applies only with disks
 * @param initialMinimum the minimum write quorum with which the cluster was created, the same on
 *     all nodes. A {@code QuorumPolicy} overrides it
 * @param readLeaseNanos the longest time that a reply to a heartbeat allows confirmed reads, the
 *     same on all nodes; 0 without disks
 * @param priorReadLeaseNanos how long a read lease that an earlier process of this node gave may
 *     still run; at least {@code readLeaseNanos}
 * @param wall the machine's wall clock
 * @param ids a source of random numbers
 * @param zone this node's zone; empty if it has none
 */
public record NodeSettings(
    ProcessIdentity process,
    @Nullable Membership configured,
    int startQuorum,
    boolean durable,
    BooleanSupplier automatic,
    int initialMinimum,
    long readLeaseNanos,
    long priorReadLeaseNanos,
    AvailabilitySettings availability,
    LeaderLimits limits,
    WallClock wall,
    LongSupplier ids,
    String zone,
    ClientAccess clientAccess) {}
