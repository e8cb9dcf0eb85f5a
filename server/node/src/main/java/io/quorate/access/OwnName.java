package io.quorate.access;

/**
 * The host under which other nodes reach this one.
 *
 * @param certain whether they use no other name; otherwise, a certificate that lacks it may still
 *     work
 */
public record OwnName(String host, boolean certain) {}
