package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.Span;
import java.util.List;

/** A statement that changes the schema. */
public sealed interface Definition extends StatementTree {

  /** Names the record, so that a switch can cover them all. */
  enum Tag {
    CREATE_TABLE,
    CREATE_TABLE_AS,
    CREATE_VIRTUAL_TABLE,
    CREATE_VIEW,
    CREATE_MATERIALIZED_VIEW,
    REFRESH,
    CREATE_INDEX,
    CREATE_TRIGGER,
    CREATE_ENUM,
    CREATE_DOMAIN,
    CHANGE_TYPE,
    RENAME_SEQUENCE,
    CREATE_SEQUENCE,
    ALTER_SEQUENCE,
    ALTER_TABLE,
    DROP,
    COMMENT,
    FEED
  }

  Tag tag();

  /** What every CREATE says about its object. Only an index can be without a name. */
  record Head(boolean orReplace, boolean temporary, boolean ifNotExists, ObjectName name) {}

  /** CREATE TABLE with a list of columns. */
  record CreateTable(
      Head head,
      List<Column> columns,
      List<Constraint> constraints,
      boolean strict,
      boolean withoutRowid,
      List<Clause> clauses)
      implements Definition {
    @Override
    public Tag tag() {
      return Tag.CREATE_TABLE;
    }
  }

  /** The definition of a column. */
  record Column(Span span, String name, TypeName type, List<Constraint> constraints) {}

  /** CREATE TABLE … AS, with the names of its first columns, if it lists any. */
  record CreateTableAs(Head head, List<String> columns, QueryTree query, boolean withData)
      implements Definition {
    @Override
    public Tag tag() {
      return Tag.CREATE_TABLE_AS;
    }
  }

  /**
   * CREATE VIRTUAL TABLE. The arguments stay as written, in parentheses, for the module to parse.
   */
  record CreateVirtualTable(Head head, String module, String arguments) implements Definition {
    @Override
    public Tag tag() {
      return Tag.CREATE_VIRTUAL_TABLE;
    }
  }

  /** CREATE VIEW. */
  record CreateView(Head head, List<String> columns, List<ViewOption> options, QueryTree query)
      implements Definition {
    @Override
    public Tag tag() {
      return Tag.CREATE_VIEW;
    }
  }

  /** CREATE MATERIALIZED VIEW, with the names of its first columns, if it lists any. */
  record CreateMaterializedView(Head head, List<String> columns, QueryTree query, boolean withData)
      implements Definition {
    @Override
    public Tag tag() {
      return Tag.CREATE_MATERIALIZED_VIEW;
    }
  }

  /** REFRESH MATERIALIZED VIEW. */
  record Refresh(boolean concurrently, ObjectName name, boolean withData) implements Definition {
    @Override
    public Tag tag() {
      return Tag.REFRESH;
    }
  }

  /** CREATE INDEX. The method is the name after USING. */
  record CreateIndex(
      Head head,
      boolean unique,
      ObjectName table,
      String method,
      IndexKey key,
      List<Clause> clauses)
      implements Definition {
    @Override
    public Tag tag() {
      return Tag.CREATE_INDEX;
    }
  }

  /** CREATE TRIGGER. The columns are those of UPDATE OF. */
  record CreateTrigger(
      Head head,
      Timing timing,
      Event event,
      List<String> columns,
      ObjectName table,
      boolean forEachRow,
      Expression when,
      List<StatementTree> body)
      implements Definition {
    @Override
    public Tag tag() {
      return Tag.CREATE_TRIGGER;
    }
  }

  /** When a trigger runs. */
  enum Timing {
    BEFORE,
    AFTER,
    INSTEAD_OF
  }

  /** The change to which a trigger or foreign key reacts. */
  enum Event {
    INSERT,
    UPDATE,
    DELETE
  }

  /** CREATE TYPE … AS ENUM. */
  record CreateEnum(ObjectName name, List<String> labels) implements Definition {
    @Override
    public Tag tag() {
      return Tag.CREATE_ENUM;
    }
  }

  /** CREATE DOMAIN. Its checks refer to a column named VALUE. */
  record CreateDomain(ObjectName name, TypeName type, List<Constraint> constraints)
      implements Definition {
    @Override
    public Tag tag() {
      return Tag.CREATE_DOMAIN;
    }
  }

  /** A statement on an existing enum or domain. */
  record ChangeType(ObjectName name, TypeAction action) implements Definition {
    @Override
    public Tag tag() {
      return Tag.CHANGE_TYPE;
    }
  }

  /** ALTER SEQUENCE … RENAME TO. */
  record RenameSequence(boolean ifExists, ObjectName name, String newName) implements Definition {
    @Override
    public Tag tag() {
      return Tag.RENAME_SEQUENCE;
    }
  }

  /** CREATE SEQUENCE. */
  record CreateSequence(Head head, List<SequenceOption> options, List<Clause> clauses)
      implements Definition {
    @Override
    public Tag tag() {
      return Tag.CREATE_SEQUENCE;
    }
  }

  /** ALTER SEQUENCE. */
  record AlterSequence(
      boolean ifExists, ObjectName name, List<SequenceOption> options, List<Clause> clauses)
      implements Definition {
    @Override
    public Tag tag() {
      return Tag.ALTER_SEQUENCE;
    }
  }

  /** ALTER TABLE. ONLY leaves no trace, because no table inherits from another. */
  record AlterTable(
      boolean ifExists, ObjectName name, List<Alteration> actions, List<Span> actionSpans)
      implements Definition {
    @Override
    public Tag tag() {
      return Tag.ALTER_TABLE;
    }

    /** Returns the first action, which is the only one once a list has been split. */
    public Alteration action() {
      return actions.get(0);
    }
  }

  /** DROP. */
  record Drop(ObjectKind kind, boolean ifExists, List<ObjectName> names, DropBehavior behavior)
      implements Definition {
    @Override
    public Tag tag() {
      return Tag.DROP;
    }

    /** Returns the first name, which is the only one once a list has been split. */
    public ObjectName name() {
      return names.get(0);
    }
  }

  /** What happens to the objects that depend on a dropped one. */
  enum DropBehavior {
    CASCADE,
    RESTRICT
  }

  /** What DROP or COMMENT ON refers to. */
  enum ObjectKind {
    TABLE,
    VIEW,
    MATERIALIZED_VIEW,
    INDEX,
    TRIGGER,
    SEQUENCE,
    COLUMN,
    CONSTRAINT
  }

  /**
   * COMMENT ON.
   *
   * @param member the column, constraint or trigger of the table {@code object}, or null
   * @param text null to remove the comment
   */
  record Comment(ObjectKind kind, ObjectName object, String member, String text)
      implements Definition {
    @Override
    public Tag tag() {
      return Tag.COMMENT;
    }
  }

  /**
   * CREATE, ALTER or DROP FEED. Replicas parse the text with {@code FeedStatement}, so its grammar
   * is part of the log format, and must not change with this parser.
   */
  record Feed(String text) implements Definition {
    @Override
    public Tag tag() {
      return Tag.FEED;
    }
  }
}
