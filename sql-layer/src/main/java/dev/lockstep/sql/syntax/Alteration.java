package dev.lockstep.sql.syntax;

import java.util.List;

/** One action of ALTER TABLE. */
public sealed interface Alteration {

  /** Names the record, so that a switch can cover them all. */
  enum Tag {
    RENAME_TABLE,
    RENAME_COLUMN,
    RENAME_CONSTRAINT,
    VALIDATE_CONSTRAINT,
    ADD_KEY_USING_INDEX,
    ADD_COLUMN,
    DROP_COLUMN,
    ADD_CONSTRAINT,
    DROP_CONSTRAINT,
    SET_TYPE,
    SET_DEFAULT,
    UNPARSED_DEFAULT,
    SET_NULLABLE,
    REDEFINE,
    ADD_IDENTITY,
    DROP_IDENTITY,
    RESTART_IDENTITY,
    SET_VIEW_OPTIONS,
    ATTACH_PARTITION,
    SET_OWNER
  }

  Tag tag();

  /** An action that begins with ALTER COLUMN. */
  sealed interface OfColumn extends Alteration {
    String column();
  }

  /** RENAME TO. */
  record RenameTable(String newName) implements Alteration {
    @Override
    public Tag tag() {
      return Tag.RENAME_TABLE;
    }
  }

  /** RENAME COLUMN. */
  record RenameColumn(String column, String newName) implements Alteration {
    @Override
    public Tag tag() {
      return Tag.RENAME_COLUMN;
    }
  }

  /** RENAME CONSTRAINT. */
  record RenameConstraint(String name, String newName) implements Alteration {
    @Override
    public Tag tag() {
      return Tag.RENAME_CONSTRAINT;
    }
  }

  /** VALIDATE CONSTRAINT. */
  record ValidateConstraint(String name) implements Alteration {
    @Override
    public Tag tag() {
      return Tag.VALIDATE_CONSTRAINT;
    }
  }

  /** ADD UNIQUE or ADD PRIMARY KEY with USING INDEX. Without a name, the key has the index's. */
  record AddKeyUsingIndex(String name, boolean primary, String index) implements Alteration {
    @Override
    public Tag tag() {
      return Tag.ADD_KEY_USING_INDEX;
    }
  }

  /** ADD COLUMN. */
  record AddColumn(boolean ifNotExists, Definition.Column column) implements Alteration {
    @Override
    public Tag tag() {
      return Tag.ADD_COLUMN;
    }
  }

  /** DROP COLUMN. */
  record DropColumn(boolean ifExists, String column, Definition.DropBehavior behavior)
      implements Alteration {
    @Override
    public Tag tag() {
      return Tag.DROP_COLUMN;
    }
  }

  /** ADD with a constraint of the table. */
  record AddConstraint(Constraint constraint) implements Alteration {
    @Override
    public Tag tag() {
      return Tag.ADD_CONSTRAINT;
    }
  }

  /** DROP CONSTRAINT or DROP FOREIGN KEY. The name is null for DROP PRIMARY KEY. */
  record DropConstraint(boolean ifExists, String name, Definition.DropBehavior behavior)
      implements Alteration {
    @Override
    public Tag tag() {
      return Tag.DROP_CONSTRAINT;
    }
  }

  /** ALTER COLUMN … TYPE. */
  record SetType(String column, TypeName type, List<Constraint> constraints, Expression using)
      implements OfColumn {
    @Override
    public Tag tag() {
      return Tag.SET_TYPE;
    }

    /** Returns the name of the collation after the type, or null. */
    public String collation() {
      return constraints.stream()
          .map(Constraint::rule)
          .filter(Constraint.Collation.class::isInstance)
          .map(rule -> ((Constraint.Collation) rule).name())
          .findFirst()
          .orElse(null);
    }
  }

  /** SET DEFAULT, or DROP DEFAULT if the value is null. */
  record SetDefault(String column, Expression value) implements OfColumn {
    @Override
    public Tag tag() {
      return Tag.SET_DEFAULT;
    }
  }

  /** SET DEFAULT with a value that the parser has skipped in a dump. */
  record UnparsedDefault(String column, Unparsed value) implements OfColumn {
    @Override
    public Tag tag() {
      return Tag.UNPARSED_DEFAULT;
    }
  }

  /** SET NOT NULL or DROP NOT NULL. */
  record SetNullable(String column, Constraint.Nullable rule) implements OfColumn {
    @Override
    public Tag tag() {
      return Tag.SET_NULLABLE;
    }
  }

  /** libSQL's ALTER COLUMN … TO, which replaces the whole definition. */
  record Redefine(String column, Definition.Column definition) implements OfColumn {
    @Override
    public Tag tag() {
      return Tag.REDEFINE;
    }
  }

  /** ALTER COLUMN … ADD GENERATED … AS IDENTITY. */
  record AddIdentity(String column, Constraint.Identity identity) implements OfColumn {
    @Override
    public Tag tag() {
      return Tag.ADD_IDENTITY;
    }
  }

  /** ALTER COLUMN … DROP IDENTITY. */
  record DropIdentity(String column, boolean ifExists) implements OfColumn {
    @Override
    public Tag tag() {
      return Tag.DROP_IDENTITY;
    }
  }

  /** ALTER COLUMN … RESTART, or SET with another option of the sequence. */
  record RestartIdentity(String column, SequenceOption restart) implements OfColumn {
    @Override
    public Tag tag() {
      return Tag.RESTART_IDENTITY;
    }
  }

  /** {@code SET (…)} or {@code RESET (…)} of a view. */
  record SetViewOptions(List<ViewOption> options) implements Alteration {
    @Override
    public Tag tag() {
      return Tag.SET_VIEW_OPTIONS;
    }
  }

  /** ATTACH PARTITION. The bound is DEFAULT or the clause FOR VALUES, as written. */
  record AttachPartition(ObjectName partition, String bound) implements Alteration {
    @Override
    public Tag tag() {
      return Tag.ATTACH_PARTITION;
    }
  }

  /** OWNER TO. */
  record SetOwner(String user) implements Alteration {
    @Override
    public Tag tag() {
      return Tag.SET_OWNER;
    }
  }
}
