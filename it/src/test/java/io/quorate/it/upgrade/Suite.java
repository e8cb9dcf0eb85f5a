package io.quorate.it.upgrade;

import java.util.function.Function;

/**
 * Tests or programs of a release.
 *
 * @param name as in the file of accepted differences
 * @param run takes the URL of a leader
 */
record Suite(String name, Function<String, Results> run) {}
