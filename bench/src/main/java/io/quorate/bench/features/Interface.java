package io.quorate.bench.features;

/** The ways to use a feature. */
enum Interface {
  HTTP,
  CLI,
  JAVA,
  PYTHON,
  TYPESCRIPT
}
