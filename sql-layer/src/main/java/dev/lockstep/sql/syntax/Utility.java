package dev.lockstep.sql.syntax;

import java.util.List;

/**
 * A statement of PostgreSQL on something that Lockstep does not keep, such as an extension or a
 * session's setting.
 */
public sealed interface Utility {

  /** A statement whose operands do not matter. */
  enum Plain implements Utility {
    CHANGE_EXTENSION,
    CLUSTER,
    COMMENT,
    GRANT_USAGE,
    SET_ISOLATION,
    SET_OWNER,
    STATISTICS
  }

  /** CREATE EXTENSION. */
  record CreateExtension(ObjectName name) implements Utility {}

  /** CREATE SCHEMA without elements. A name without quotes is in lower case. */
  record CreateSchema(boolean ifNotExists, String name) implements Utility {}

  /** DROP SCHEMA. */
  record DropSchema(boolean ifExists, String name, boolean cascades) implements Utility {}

  /** DROP … IF EXISTS for a kind of object that cannot be created, such as "MATERIALIZED VIEW". */
  record DropAbsent(String kind) implements Utility {}

  /** DROP TRIGGER … ON. */
  record DropTrigger(boolean ifExists, ObjectName trigger, ObjectName table) implements Utility {}

  /** COMMENT ON INDEX or SEQUENCE. */
  record CommentOnRelation(ObjectName name) implements Utility {}

  /** LOCK TABLE. */
  record Lock(List<ObjectName> tables) implements Utility {}

  /** REINDEX with a kind of object. There is a table only after REINDEX TABLE. */
  record Reindex(List<ObjectName> tables) implements Utility {}

  /** A form of VACUUM or ANALYZE that SQLite lacks. */
  record Maintain(boolean vacuums, boolean analyzes, List<ObjectName> tables) implements Utility {}

  /** ANALYZE VERBOSE, which to SQLite names a table. */
  record AnalyzeVerbose() implements Utility {}

  /**
   * SET, or a lone call of {@code set_config}.
   *
   * @param name in lower case
   * @param value without quotes; the items of a list are joined by commas
   */
  record Setting(String name, String value, boolean isQuery) implements Utility {}

  /** RESET, with the setting's name in lower case, or {@code all}. */
  record Reset(String name) implements Utility {}

  /** SHOW, with the setting's name in lower case. */
  record Show(String name) implements Utility {}
}
