package io.quorate.core.view;

/**
 * An immutable view of a leader's load.
 *
 * @param waiting unconfirmed writes within their deadline
 * @param overdue unconfirmed writes past their deadline
 * @param pendingBytes the size of both
 * @param backlogBytes the size of the newest writes, kept for lagging followers
 */
public record LeaderLoad(int waiting, int overdue, long pendingBytes, long backlogBytes) {}
