package io.quorate.client;

/**
 * How far a write has been replicated.
 *
 * @param confirmed whether it has reached its quorum
 * @param acks how many followers have it now
 */
public record WriteStatus(String key, boolean confirmed, int acks, int required) {}
