package io.quorate.bench.overload;

/** The systems that are overloaded. */
enum Store {
  QUORATE("Quorate"),
  ETCD("etcd");

  private final String title;

  Store(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }
}
