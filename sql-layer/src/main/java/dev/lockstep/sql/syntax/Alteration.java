package dev.lockstep.sql.syntax;

import java.util.List;

/** One action of ALTER TABLE. */
public sealed interface Alteration {
  /** An action that begins with ALTER COLUMN. */
  sealed interface OfColumn extends Alteration {
    String column();
  }

  /** RENAME TO. */
  record RenameTable(String newName) implements Alteration {}

  /** RENAME COLUMN. */
  record RenameColumn(String column, String newName) implements Alteration {}

  /** RENAME CONSTRAINT. */
  record RenameConstraint(String name, String newName) implements Alteration {}

  /** VALIDATE CONSTRAINT. */
  record ValidateConstraint(String name) implements Alteration {}

  /** ADD UNIQUE or ADD PRIMARY KEY with USING INDEX. Without a name, the key has the index's. */
  record AddKeyUsingIndex(String name, boolean primary, String index) implements Alteration {}

  /** ADD COLUMN. */
  record AddColumn(boolean ifNotExists, Definition.Column column) implements Alteration {}

  /** DROP COLUMN. */
  record DropColumn(boolean ifExists, String column, Definition.DropBehavior behavior)
      implements Alteration {}

  /** ADD with a constraint of the table. */
  record AddConstraint(Constraint constraint) implements Alteration {}

  /** DROP CONSTRAINT or DROP FOREIGN KEY. The name is null for DROP PRIMARY KEY. */
  record DropConstraint(boolean ifExists, String name, Definition.DropBehavior behavior)
      implements Alteration {}

  /** ALTER COLUMN … TYPE. */
  record SetType(String column, TypeName type, List<Constraint> constraints, Expression using)
      implements OfColumn {}

  /** SET DEFAULT, or DROP DEFAULT if the value is null. */
  record SetDefault(String column, Expression value) implements OfColumn {}

  /** SET DEFAULT with a value that the parser has skipped in a dump. */
  record UnparsedDefault(String column, Unparsed value) implements OfColumn {}

  /** SET NOT NULL or DROP NOT NULL. */
  record SetNullable(String column, Constraint.Nullable rule) implements OfColumn {}

  /** libSQL's ALTER COLUMN … TO, which replaces the whole definition. */
  record Redefine(String column, Definition.Column definition) implements OfColumn {}

  /** ALTER COLUMN … ADD GENERATED … AS IDENTITY. */
  record AddIdentity(String column, Constraint.Identity identity) implements OfColumn {}

  /** ALTER COLUMN … DROP IDENTITY. */
  record DropIdentity(String column, boolean ifExists) implements OfColumn {}

  /** ALTER COLUMN … RESTART, or SET with another option of the sequence. */
  record RestartIdentity(String column, SequenceOption restart) implements OfColumn {}

  /** ATTACH PARTITION. The bound is DEFAULT or the clause FOR VALUES, as written. */
  record AttachPartition(ObjectName partition, String bound) implements Alteration {}

  /** OWNER TO. */
  record SetOwner(String user) implements Alteration {}
}
