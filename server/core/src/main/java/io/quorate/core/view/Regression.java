package io.quorate.core.view;

/**
 * A follower was found to have less than it had acknowledged.
 *
 * @param number counts such findings for this follower and leadership, from 1
 * @param acknowledgedVersion the follower had acknowledged all versions through this one
 * @param heldVersion the follower still had all versions through this one; 0 if it had left the
 *     leader's epoch
 */
public record Regression(int number, long acknowledgedVersion, long heldVersion) {}
