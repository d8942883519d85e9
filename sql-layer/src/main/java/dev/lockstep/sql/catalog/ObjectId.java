package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.SqlNames;

/**
 * Identifies an object alike on all nodes. It is the object's name in SQLite, in lower case, so a
 * rename gives the object another id, unlike its OID. SQLite's triggers have a namespace of their
 * own.
 */
public record ObjectId(boolean isTrigger, String storedName) {
  public ObjectId {
    storedName = SqlNames.lower(storedName);
  }

  public static ObjectId of(StoredDefinition stored) {
    return new ObjectId(stored.type().equals("trigger"), stored.name());
  }

  /** Returns the id of what SQLite stores as a table, view or index. */
  public static ObjectId ofRelation(String storedName) {
    return new ObjectId(false, storedName);
  }

  /** Returns the id of what SQLite stores as a trigger. */
  public static ObjectId ofTrigger(String storedName) {
    return new ObjectId(true, storedName);
  }
}
