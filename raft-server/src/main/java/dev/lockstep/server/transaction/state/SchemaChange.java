package dev.lockstep.server.transaction.state;

/** What another client's DDL has to do with a transaction's serialization failure. */
public enum SchemaChange {
  NONE,
  /** The schema has changed, which may be why a statement's result has. */
  POSSIBLE_CAUSE,
  /** A statement means something else under the new schema. */
  CAUSE
}
