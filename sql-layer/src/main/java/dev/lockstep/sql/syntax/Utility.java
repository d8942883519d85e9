package dev.lockstep.sql.syntax;

import java.util.List;
import java.util.Map;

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
    SET_ISOLATION,
    SET_OWNER,
    STATISTICS
  }

  /** CREATE EXTENSION. */
  record CreateExtension(ObjectName name) implements Utility {}

  /** A statement that changes the schemas, or the schema of an object. */
  sealed interface OnSchemas extends Utility {}

  /**
   * CREATE COLLATION.
   *
   * @param options by their names in lower case; {@code from} is the collation after FROM
   */
  record CreateCollation(boolean ifNotExists, String name, Map<String, String> options)
      implements Utility {}

  /** DROP COLLATION. */
  record DropCollation(boolean ifExists, List<String> names, boolean cascades) implements Utility {}

  /** ALTER DATABASE SET default_collation. */
  record DefaultCollation(String name) implements Utility {}

  /**
   * CREATE SCHEMA without elements. A name without quotes is in lower case.
   *
   * @param owner the role after AUTHORIZATION as it is written, or null
   */
  record CreateSchema(boolean ifNotExists, String name, String owner) implements OnSchemas {}

  /** DROP SCHEMA. */
  record DropSchema(boolean ifExists, List<String> names, boolean cascades) implements OnSchemas {}

  /** ALTER SCHEMA … DROP ALL OBJECTS, which keeps the schema and the rights on it. */
  record EmptySchema(String name) implements OnSchemas {}

  /** ALTER SCHEMA … RENAME TO. */
  record RenameSchema(String name, String newName) implements OnSchemas {}

  /**
   * ALTER … SET SCHEMA.
   *
   * @param kind the word after ALTER, in upper case
   * @param reference the name as it is written, with the parameters of a routine
   */
  record SetSchema(String kind, boolean ifExists, ObjectName name, String reference, String schema)
      implements OnSchemas {}

  /** DROP … IF EXISTS for a kind of object that cannot be created, such as "POLICY". */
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
