package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.resolve.NameResolution;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.Utility;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.List;

/**
 * Moves objects to another schema. The schema is part of the stored name, so each move is a rename.
 *
 * @param target the schema to which they go
 */
record SchemaMove(Workspace workspace, SchemaChanges.Steps steps, String target) {

  /** Carries out SET SCHEMA. */
  void of(Utility.SetSchema move, Namespace namespace) throws StatementException, SQLException {
    Space space =
        switch (move.kind()) {
          case "TYPE", "DOMAIN" -> Space.TYPE;
          case "FUNCTION", "PROCEDURE", "ROUTINE" -> Space.ROUTINE;
          default -> Space.RELATION;
        };
    String name = move.name().name();
    String found = namespace.find(space, move.name().schema(), name);
    if (found == null && move.ifExists()) {
      steps.warn("nothing is moved: there is no " + name);
    } else if (found == null) {
      throw Refusal.of(
              switch (space) {
                case TYPE -> SqlState.UNDEFINED_OBJECT;
                case ROUTINE -> SqlState.UNDEFINED_FUNCTION;
                default -> SqlState.UNDEFINED_TABLE;
              },
              "no such " + SqlNames.lower(move.kind()) + ": " + name)
          .at(move.name().span());
    } else if (SqlNames.same(QualifiedName.ofStored(found).schema(), target)) {
      return;
    } else if (space == Space.ROUTINE) {
      String reference = "ALTER " + move.kind() + " " + move.reference();
      steps.define(
          NameResolution.ofStatement(reference, namespace) + renamed(SqlNames.lower(found)));
    } else if (space == Space.TYPE) {
      steps.define("ALTER TYPE " + SqlNames.quoted(found) + renamed(spellingOfType(found)));
    } else {
      relation(found);
    }
  }

  private String spellingOfType(String type) throws StatementException, SQLException {
    return workspace.model().objects(Kind.TYPE).stream()
        .map(SchemaObject::name)
        .filter(name -> SqlNames.same(name, type))
        .findAny()
        .orElseThrow();
  }

  /** Moves all objects of a schema. */
  void ofAll(String schema) throws StatementException, SQLException {
    for (SchemaObject type : objectsOf(schema, Kind.TYPE)) {
      steps.define("ALTER TYPE " + SchemaChanges.referenceTo(type) + renamed(type.name()));
    }
    for (SchemaObject table : objectsOf(schema, Kind.TABLE, Kind.VIEW)) {
      relation(table.name());
    }
    for (SchemaObject sequence : objectsOf(schema, Kind.SEQUENCE)) {
      sequence(sequence.name());
    }
    for (SchemaObject routine : objectsOf(schema, Kind.ROUTINE)) {
      steps.define("ALTER ROUTINE " + SchemaChanges.referenceTo(routine) + renamed(routine.name()));
    }
  }

  private List<SchemaObject> objectsOf(String schema, Kind... kinds)
      throws StatementException, SQLException {
    return SchemaChanges.objectsOf(workspace.model(), schema, kinds);
  }

  private void relation(String name) throws StatementException, SQLException {
    SchemaObject object = workspace.model().relation(name);
    Sequence sequence = workspace.model().sequences().find(name);
    if (sequence != null && sequence.table() == null) {
      sequence(sequence.name());
    } else if (object == null || sequence != null || object.owner() != null) {
      throw Refusal.of(
          SqlState.WRONG_OBJECT_TYPE, name + " belongs to a table, and moves only with it");
    } else if (workspace.model().isTemporary(object)) {
      throw Refusal.unsupported("a temporary table or view cannot move to another schema");
    } else if (object.kind() == Kind.VIRTUAL_TABLE || object.kind() == Kind.SHADOW_TABLE) {
      throw Refusal.unsupported("a virtual table can only be in the schema public");
    } else {
      table(object);
    }
  }

  private void sequence(String name) throws StatementException, SQLException {
    steps.define("ALTER SEQUENCE " + SqlNames.quoted(name) + renamed(name));
  }

  /** Moves a table or view, with its sequences, indexes and triggers. */
  private void table(SchemaObject table) throws StatementException, SQLException {
    String moved = moved(table.name());
    if (workspace.model().relation(moved) != null) {
      throw Refusal.of(SqlState.DUPLICATE_TABLE, moved + " exists already");
    }
    steps.define("ALTER TABLE " + SqlNames.quoted(table.name()) + renamed(table.name()));
    for (Sequence owned : workspace.model().sequences().ownedBy(moved)) {
      if (!SqlNames.same(owned.name(), moved(owned.name()))) {
        sequence(owned.name());
      }
    }
    for (SchemaObject member : workspace.model().ownedBy(workspace.model().relation(moved).id())) {
      if (member.kind() == Kind.INDEX) {
        steps.define("ALTER INDEX " + SqlNames.quoted(member.name()) + renamed(member.name()));
      } else if (member.kind() == Kind.TRIGGER) {
        trigger(member);
      }
    }
  }

  /**
   * SQLite cannot rename a trigger. All are created again in their order, which is that of firing.
   */
  private void trigger(SchemaObject trigger) throws StatementException, SQLException {
    ParsedStatement definition = trigger.parsedWritten();
    if (definition == null) {
      throw Refusal.unsupported(
          "the trigger %s has no text of yours, and so cannot move; drop it first"
              .formatted(trigger.name()));
    }
    EditedText text = new EditedText(definition.sql());
    text.replace(
        ((Definition.CreateTrigger) definition.tree()).head().name().span(),
        SqlNames.quoted(moved(trigger.name())));
    steps.define(trigger.drop());
    workspace.catalogChanges().rename(trigger.id(), moved(trigger.name()));
    steps.define(text.current());
  }

  private String moved(String stored) {
    return new QualifiedName(target, QualifiedName.localPart(stored)).stored();
  }

  private String renamed(String stored) {
    return " RENAME TO " + SqlNames.quoted(moved(stored));
  }
}
