package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.stored.ObjectNumbers;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.ViewOptions;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One version of an object of a {@link Schema}. It is immutable and thread-safe, and none of its
 * properties depends on another object. So the versions of a schema share their unchanged objects.
 */
public interface SchemaObject {

  /** What an object is to the user, whatever SQLite stores for it. */
  enum Kind {
    TABLE,
    VIRTUAL_TABLE,
    /** A table in which a virtual table keeps its rows. */
    SHADOW_TABLE,
    VIEW,
    /** The query of a {@link MaterializedView}. Its owner is the table with the rows. */
    MATERIALIZED_QUERY,
    /** The same, while the materialized view is not populated. */
    UNPOPULATED_QUERY,
    INDEX,
    /** The index that Lockstep keeps beside a key whose type has an equality of its own. */
    COMPANION_INDEX,
    /** A trigger with a body in SQLite's style. */
    TRIGGER,
    /** A trigger that executes a function. */
    FUNCTION_TRIGGER,
    /**
     * A trigger of SQLite that Lockstep derives from BEFORE triggers or an exclusion constraint.
     */
    DERIVED_TRIGGER,
    /** A trigger that enforces the limits of a sequence. */
    LIMIT_TRIGGER,
    /** A sequence that is not the counter of a table. */
    SEQUENCE,
    ROUTINE,
    /** An enum or a domain. */
    TYPE,
    /** A user's collation, or the database's default. */
    COLLATION,
    FEED,
    /** A schema other than {@code public}. */
    SCHEMA,
    /** The second name of the schema {@code public}. */
    SCHEMA_NAME,
    /** Says that the table or view of the same {@link SchemaObject#name} is temporary. */
    TEMPORARY_MARKER,
    /** A table or index of SQLite or Lockstep. */
    INTERNAL;

    /** Whether such an object is a view with a query of the user's. */
    public boolean isQuery() {
      return this == VIEW || this == MATERIALIZED_QUERY || this == UNPOPULATED_QUERY;
    }

    /** Whether the stored form of such an object is only a container of the written text. */
    public boolean storesItsText() {
      return this == ROUTINE || this == FUNCTION_TRIGGER || this == TYPE || this == COLLATION;
    }
  }

  ObjectId id();

  /**
   * Returns a number that no other object of the database has, and that is the same on all nodes.
   * It outlasts renames and rebuilds. The numbers below the next multiple of {@link
   * ObjectNumbers#STRIDE} are free for the object's parts. An internal object has 0.
   */
  default int oid() {
    return row().oid();
  }

  /** Returns what the stored catalog records. The other properties already include it. */
  CatalogRow row();

  Kind kind();

  /**
   * Returns the {@linkplain QualifiedName#stored stored name}, which includes any schema but {@code
   * public}. That of a routine is in lower case.
   */
  String name();

  /** Returns the object's schema, and the name by which the user knows it there. */
  default QualifiedName qualifiedName() {
    return kind() == Kind.FUNCTION_TRIGGER
        ? QualifiedName.ofStored(functionTrigger().table()).sibling(name())
        : QualifiedName.ofStored(name());
  }

  /** Returns the object's schema. That is {@code public} even if it has a second name. */
  default String schema() {
    return qualifiedName().schema();
  }

  /** Returns a name for a routine that no other routine has. */
  String specificName();

  /** Returns the object to which this one belongs, such as the table of an index, or null. */
  ObjectId owner();

  /** Returns the CREATE statement as the user wrote it, or null if that is not known. */
  String writtenText();

  /** Whether the {@link #writtenText} is part of the object or its row, and so needs no keeping. */
  default boolean hasOwnText() {
    return kind().storesItsText() || row().definition() != null;
  }

  /** Returns the user's CREATE statement, or else the stored one. */
  default String definition() {
    return writtenText() == null ? stored().sql() : writtenText();
  }

  /** Returns what a view has in {@code WITH (…)}. Other objects have no options. */
  default ViewOptions viewOptions() {
    return ViewOptions.ofStored(stored().sql());
  }

  /** Returns the text of COMMENT ON, or null. */
  String comment();

  /** Returns the text of COMMENT ON COLUMN, or null. */
  String comment(String column);

  /**
   * Returns the columns of a {@link #table}, and else none. Those of a view follow from other
   * objects, so only {@link Catalog#table} knows them.
   */
  List<CatalogTable.Column> columns();

  /** Returns a table's foreign keys, the last one first. */
  List<ForeignKey> foreignKeys();

  /** Returns the lower-case names that a table's definition gives to its constraints. */
  Set<String> constraintNames();

  /** Returns the names of the sequences that a table's columns own, in the columns' order. */
  Map<String, List<String>> sequencesByColumn();

  /** Returns the column that a table's AUTOINCREMENT counter numbers, or null. */
  String counterColumn();

  /** Returns the first value of a sequence, or of a table's counter. */
  long start();

  /** Returns the limits of a sequence. */
  SequenceLimits limits();

  /**
   * Returns the lower-case names of all that the object may depend on. For a view, trigger or
   * routine, that is every name in its definition.
   */
  Set<String> usedNames();

  /** Returns the object as SQLite has it. */
  StoredDefinition stored();

  /** Returns the tree of the {@link #stored} form, or null if the parser cannot read it. */
  ParsedStatement parsedStored();

  /**
   * Returns the tree of the {@link #writtenText}. It is null if there is no such text, and for a
   * {@link #routine} or a {@link #functionTrigger}.
   */
  ParsedStatement parsedWritten();

  /** Returns what an object of the kind {@link Kind#ROUTINE} defines. */
  Routine routine();

  /** Whether this is a routine whose definition does not tell its {@linkplain OldPaths path}. */
  boolean hasOldPath();

  /** Returns what an object of the kind {@link Kind#FUNCTION_TRIGGER} defines. */
  FunctionTrigger functionTrigger();

  /** Whether a function trigger fires, or whether every user may call a routine. */
  boolean isEnabled();

  /** Returns the stored form of what SQLite stores as an ordinary table, or else null. */
  default TableModel table() {
    if (!stored().type().equals("table") || kind() == Kind.VIRTUAL_TABLE) {
      return null;
    }
    ParsedStatement parsed = parsedStored();
    // If the parser cannot read the table, a second attempt reports that.
    return parsed == null
        ? TableModel.of(stored().sql())
        : new TableModel(new SourceText(parsed.sql()), (Definition.CreateTable) parsed.tree());
  }

  /** Returns the statement with which SQLite drops the object. */
  default String drop() {
    return "DROP " + SqlNames.upper(stored().type()) + " " + Words.name(stored().name());
  }
}
