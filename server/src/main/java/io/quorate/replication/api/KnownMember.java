package io.quorate.replication.api;

import org.jspecify.annotations.Nullable;

/**
 * A member of the cluster, as far as this node knows it.
 *
 * @param id the member's NODE_ID; its host and port if that is not known
 * @param url where other nodes reach the member
 * @param advertiseUrl where clients reach the member; null if that is not known
 * @param self whether the member is this node
 */
public record KnownMember(String id, String url, @Nullable String advertiseUrl, boolean self) {}
