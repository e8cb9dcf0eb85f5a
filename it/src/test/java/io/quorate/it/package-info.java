/**
 * Integration tests on clusters of real processes and containers, in one package per topic. A test
 * starts its cluster through {@code Nodes}; the other shared fixtures are under {@code support}.
 */
@NullMarked
package io.quorate.it;

import org.jspecify.annotations.NullMarked;
