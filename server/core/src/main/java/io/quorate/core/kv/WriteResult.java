package io.quorate.core.kv;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;

/**
 * What a response reports about a write that has a version.
 *
 * @param key of the last mutation, as are the revision and the expiry time
 * @param expiresAtMillis in cluster time; 0 if the value does not expire
 * @param mutationCount how many consecutive versions the write has
 * @param writeQuorum the write's quorum, in follower acknowledgements
 * @param acknowledgements how many followers have had the write
 * @param reachedZones in how many zones the write is, if it requires several; else 1
 * @param results only what the receipt keeps, if the leader no longer has what the write has read
 */
public record WriteResult(
    Key key,
    Revision revision,
    long expiresAtMillis,
    int mutationCount,
    int writeQuorum,
    int acknowledgements,
    int requiredZones,
    int reachedZones,
    Results results) {}
