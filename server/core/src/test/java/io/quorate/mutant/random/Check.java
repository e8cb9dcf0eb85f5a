package io.quorate.mutant.random;

import java.util.function.BooleanSupplier;

/** A test method or one seed of a simulator. Must give the same result each time. */
record Check(String name, BooleanSupplier passes) {}
