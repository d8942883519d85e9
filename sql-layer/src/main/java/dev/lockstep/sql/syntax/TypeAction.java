package dev.lockstep.sql.syntax;

import java.util.List;

/** What a statement does to an existing enum or domain. */
public sealed interface TypeAction {

  /** DROP TYPE or DROP DOMAIN, which may list further types. */
  record DropType(boolean ifExists, List<ObjectName> names, Definition.DropBehavior behavior)
      implements TypeAction {}

  /** RENAME TO. */
  record RenameType(String newName) implements TypeAction {}

  /** ADD VALUE. Without a neighbor, the label comes last. */
  record AddValue(boolean ifNotExists, String label, boolean before, String neighbor)
      implements TypeAction {}

  /** RENAME VALUE. */
  record RenameValue(String label, String newLabel) implements TypeAction {}

  /** SET DEFAULT, or DROP DEFAULT if the value is null. */
  record SetDefault(Expression value) implements TypeAction {}

  /** SET NOT NULL or DROP NOT NULL. */
  record SetNotNull(boolean notNull) implements TypeAction {}

  /** ADD with a CHECK constraint. */
  record AddCheck(Constraint check) implements TypeAction {}

  /** DROP CONSTRAINT. */
  record DropCheck(boolean ifExists, String constraint) implements TypeAction {}

  /** CREATE CAST or DROP CAST between this type and a text. */
  record TextCast() implements TypeAction {}
}
