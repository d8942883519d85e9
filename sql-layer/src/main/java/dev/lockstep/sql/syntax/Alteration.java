package dev.lockstep.sql.syntax;

import java.util.List;

/** One action of ALTER TABLE. */
public sealed interface Alteration {
  /** RENAME TO. */
  record RenameTable(String newName) implements Alteration {}

  /** RENAME COLUMN. */
  record RenameColumn(String column, String newName) implements Alteration {}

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
      implements Alteration {}

  /** SET DEFAULT, or DROP DEFAULT if the value is null. */
  record SetDefault(String column, Expression value) implements Alteration {}

  /** SET NOT NULL or DROP NOT NULL. */
  record SetNullable(String column, Constraint.Nullable rule) implements Alteration {}

  /** libSQL's ALTER COLUMN … TO, which replaces the whole definition. */
  record Redefine(String column, Definition.Column definition) implements Alteration {}

  /** ALTER COLUMN … ADD GENERATED … AS IDENTITY. */
  record AddIdentity(String column, Constraint.Identity identity) implements Alteration {}

  /** ALTER COLUMN … RESTART. */
  record RestartIdentity(String column, SequenceOption restart) implements Alteration {}

  /** ATTACH PARTITION. The bound is DEFAULT or the clause FOR VALUES, as written. */
  record AttachPartition(ObjectName partition, String bound) implements Alteration {}

  /** OWNER TO. */
  record SetOwner(String user) implements Alteration {}
}
