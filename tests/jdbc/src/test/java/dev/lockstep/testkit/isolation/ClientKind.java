package dev.lockstep.testkit.isolation;

/** The URLs of generated clients. PostgreSQL's driver ignores the properties. */
enum ClientKind {
  RECOMMENDED(""),
  SERIALIZABLE("&isolation=serializable"),
  CERTIFIED(Sql.CERTIFIED);

  final String properties;

  ClientKind(String properties) {
    this.properties = properties;
  }
}
