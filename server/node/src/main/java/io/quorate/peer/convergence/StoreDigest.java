package io.quorate.peer.convergence;

/**
 * A digest of all that a node holds.
 *
 * @param appliedVersion read before the store, so it is never above what the digest covers
 * @param lastVersion read after the store: if it equals the applied version, nothing changed in
 *     between
 * @param keys live keys
 * @param digest hexadecimal, 256 bits; the same on every node that holds the same live (key, value,
 *     version)
 */
public record StoreDigest(
    String id, long appliedVersion, long lastVersion, long keys, String digest) {}
