package dev.lockstep.sql.ddl.split;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Definition.DropBehavior;
import dev.lockstep.sql.syntax.Definition.ObjectKind;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.time.ZoneId;
import java.util.List;

/**
 * One of the simpler statements into which a definition is split. For example, {@code DROP TABLE t
 * CASCADE} drops the views and foreign keys that depend on the table, and then the table. Each step
 * is carried out like a client's statement, against the schema that the earlier ones leave, so it
 * may be split again.
 */
public sealed interface Step {

  /** Returns the text and the tree. Only a text of a user has to be parsed for that. */
  ParsedStatement statement() throws StatementException;

  /** A statement that contains definitions or expressions as a user wrote them. */
  record Written(String sql) implements Step {
    @Override
    public ParsedStatement statement() throws StatementException {
      return ParsedStatement.of(sql, Dialect.EXTENDED);
    }
  }

  /** A copy of a check or an index, which keeps the time zone of its original. */
  record InZone(String sql, ZoneId zone) implements Step {
    @Override
    public ParsedStatement statement() throws StatementException {
      return new Written(sql).statement();
    }
  }

  /**
   * DROP with one name.
   *
   * @param spelling the schema and the name in SQL
   */
  record Drop(ObjectKind kind, boolean ifExists, String schema, String name, String spelling)
      implements Step {

    static Drop of(ObjectKind kind, String name) {
      return new Drop(kind, false, null, name, Words.name(name));
    }

    @Override
    public ParsedStatement statement() {
      String head = "DROP " + kind + (ifExists ? " IF EXISTS " : " ");
      ObjectName object = new ObjectName(after(head, spelling), schema, name);
      return new ParsedStatement(
          head + spelling, new Definition.Drop(kind, ifExists, List.of(object), null));
    }
  }

  /** DROP for an object of the schema. */
  record DropStored(StoredDefinition object) implements Step {
    @Override
    public ParsedStatement statement() {
      ObjectKind kind = ObjectKind.valueOf(SqlNames.upper(object.type()));
      return new ParsedStatement(object.drop(), Drop.of(kind, object.name()).statement().tree());
    }
  }

  /** ALTER TABLE … DROP COLUMN. */
  record DropColumn(String table, String column, boolean ifExists, boolean cascades)
      implements Step {
    @Override
    public ParsedStatement statement() {
      return alter(
          "TABLE",
          table,
          "DROP COLUMN "
              + (ifExists ? "IF EXISTS " : "")
              + Words.name(column)
              + (cascades ? " CASCADE" : ""),
          new Alteration.DropColumn(ifExists, column, cascades ? DropBehavior.CASCADE : null));
    }
  }

  /** ALTER TABLE … DROP CONSTRAINT. */
  record DropConstraint(String table, String name) implements Step {
    @Override
    public ParsedStatement statement() {
      return alter(
          "TABLE",
          table,
          "DROP CONSTRAINT " + Words.name(name),
          new Alteration.DropConstraint(false, name, null));
    }
  }

  /** ALTER TABLE … RENAME CONSTRAINT. */
  record RenameConstraint(String table, String name, String newName) implements Step {
    @Override
    public ParsedStatement statement() {
      return alter(
          "TABLE",
          table,
          "RENAME CONSTRAINT " + Words.name(name) + " TO " + Words.name(newName),
          new Alteration.RenameConstraint(name, newName));
    }
  }

  /** ALTER INDEX … RENAME TO. */
  record RenameIndex(String name, String newName) implements Step {
    @Override
    public ParsedStatement statement() {
      return alter(
          "INDEX", name, "RENAME TO " + Words.name(newName), new Alteration.RenameTable(newName));
    }
  }

  /** TRUNCATE with one table and no options. */
  record Truncate(String table) implements Step {
    @Override
    public ParsedStatement statement() {
      String head = "TRUNCATE ";
      return new ParsedStatement(
          head + Words.name(table),
          new StatementTree.Truncate(List.of(nameAfter(head, table)), false, false));
    }
  }

  private static ParsedStatement alter(
      String kind, String name, String actionSql, Alteration action) {
    String verb = "ALTER " + kind + " ";
    String head = verb + Words.name(name) + " ";
    return new ParsedStatement(
        head + actionSql,
        new Definition.AlterTable(
            false, nameAfter(verb, name), List.of(action), List.of(after(head, actionSql))));
  }

  private static ObjectName nameAfter(String head, String name) {
    return new ObjectName(after(head, Words.name(name)), null, name);
  }

  private static Span after(String head, String part) {
    return new Span(head.length(), head.length() + part.length());
  }
}
