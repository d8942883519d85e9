package dev.lockstep.sql.rows;

/** What a statement does with a row, or with all rows of a group. */
enum Use {
  /** Looks whether it is there, for a foreign key. */
  EXISTS,
  READ,
  /** Changes it, but none of its unique keys. */
  UPDATE,
  /** Adds it under keys that the statement gives. */
  INSERT,
  /** Removes it, or does anything else with it. */
  DELETE,
  /** Adds it under a rowid that SQLite chooses, and that the client is not told. */
  APPEND,
  /** Adds it under a rowid that the leader has drawn. */
  DRAW,
  /** Of a group: changes or adds one of its rows, or removes one. */
  MEMBER;

  private static final int ALL = (1 << values().length) - 1;

  int bit() {
    return 1 << ordinal();
  }

  /** The uses of the same row whose order with this one matters, as bits. */
  int conflicts() {
    return switch (this) {
      case EXISTS -> ALL & ~(EXISTS.bit() | READ.bit() | UPDATE.bit());
      case READ -> ALL & ~(EXISTS.bit() | READ.bit());
      case UPDATE -> ALL & ~EXISTS.bit();
      case INSERT, DELETE -> ALL;
      case APPEND, DRAW, MEMBER -> ALL & ~bit();
    };
  }
}
