package dev.lockstep.cli.dump;

import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.legacy.schema.SchemaNameView;
import dev.lockstep.sql.legacy.schema.TypeView;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;

/**
 * A row of {@code sqlite_schema}.
 *
 * @param table the table of an index or trigger
 * @param written the definition as its author wrote it, or else the stored one
 * @param stored the definition that SQLite runs
 */
record DumpedObject(Kind kind, String name, String table, String written, String stored) {
  /** What an object stands for. Lockstep stores several kinds as tables or views. */
  enum Kind {
    SCHEMA_NAME,
    TYPE,
    SEQUENCE,
    TABLE,
    VIRTUAL_TABLE,
    INDEX,
    FEED,
    VIEW,
    ROUTINE,
    FUNCTION_TRIGGER,
    SQLITE_TRIGGER,
    /** Lockstep creates the object by itself, along with another one. */
    DERIVED
  }

  static DumpedObject of(String type, String name, String table, String written, String stored) {
    return new DumpedObject(kindOf(type, name, stored), name, table, written, stored);
  }

  private static Kind kindOf(String type, String name, String stored) {
    return switch (type) {
      case "table" -> {
        if (stored.startsWith("CREATE VIRTUAL")) {
          yield Kind.VIRTUAL_TABLE;
        }
        yield SequenceUpdate.isSequence(stored) ? Kind.SEQUENCE : Kind.TABLE;
      }
      case "index" -> GeneratedNames.isCompanionIndex(name) ? Kind.DERIVED : Kind.INDEX;
      case "trigger" -> Routines.isDerivedTrigger(name) ? Kind.DERIVED : Kind.SQLITE_TRIGGER;
      default -> kindOfView(name, stored);
    };
  }

  private static Kind kindOfView(String name, String stored) {
    RoutineView routine = RoutineView.parse(stored);
    if (routine != null) {
      return routine.isTrigger() ? Kind.FUNCTION_TRIGGER : Kind.ROUTINE;
    } else if (TypeView.isView(stored)) {
      return Kind.TYPE;
    } else if (name.equals(SchemaNameView.NAME)) {
      return Kind.SCHEMA_NAME;
    }
    return Feed.isView(stored) ? Kind.FEED : Kind.VIEW;
  }

  /** Returns PostgreSQL's name for the object: in lower case, unless it was defined in quotes. */
  String postgresName() {
    Words words = Words.of(written);
    for (int i = 0; i < words.size(); i++) {
      if (words.unquoted(i).equals(name)) {
        return PostgresText.folded(words.text(i, i + 1));
      }
    }
    return name;
  }

  String quotedName() {
    return SqlNames.quoted(postgresName());
  }

  /** Returns the tree of the written definition. */
  StatementTree tree() throws SQLException {
    try {
      return ParsedStatement.of(written, Dialect.EXTENDED).tree();
    } catch (StatementException e) {
      StatementTree sqlites = SqlParser.tryParse(written);
      if (sqlites == null) {
        throw new SQLException("cannot read the definition of " + name + ": " + e.getMessage(), e);
      }
      return sqlites;
    }
  }

  RoutineView routineView() {
    return RoutineView.parse(stored);
  }

  /** Returns the CREATE FEED statement, which is the last text in a feed's view. */
  String feedDefinition() {
    Words words = Words.of(stored);
    return words.unquoted(words.size() - 4);
  }
}
