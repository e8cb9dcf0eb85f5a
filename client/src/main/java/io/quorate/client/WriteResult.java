package io.quorate.client;

/**
 * A confirmed write.
 *
 * @param revision of the write; in a batch, of its last write
 * @param acks how many followers had the write when it was confirmed
 * @param required the quorum that applied
 */
public record WriteResult(Revision revision, int acks, int required) {}
