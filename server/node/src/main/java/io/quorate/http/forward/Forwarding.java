package io.quorate.http.forward;

import io.quorate.http.exchange.Action;
import io.quorate.memory.MemoryAccount;

/**
 * What a node needs to forward requests to the leader.
 *
 * @param always whether to forward every leader-only request. If false, clients are redirected
 *     unless they opt in
 * @param queues the requests that are being forwarded
 * @param bodies memory budget for the bodies of forwarded requests
 * @param currentRole dispatches a request again if this node has lost leadership since it arrived
 */
public record Forwarding(
    boolean always, ForwardQueues queues, MemoryAccount bodies, Action currentRole) {}
