package dev.lockstep.testkit.isolation;

/** The URLs of generated clients. PostgreSQL's driver ignores the properties. */
enum ClientKind {
  RECOMMENDED("dialect=postgresql15"),
  SERIALIZABLE("dialect=postgresql15&isolation=serializable"),
  RELEASED_DIALECT("dialect=postgresql"),
  NO_DIALECT("isolation=readCommitted");

  final String properties;

  ClientKind(String properties) {
    this.properties = properties;
  }
}
