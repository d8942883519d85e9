package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.access.AclObject;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;

/** Tells whose rights count for each object of the catalog. */
final class AclObjects {

  static final AclObject DATABASE = new AclObject(AclObject.Kind.DATABASE, Securable.DATABASE);
  static final AclObject BUILT_IN_VIEW = new AclObject(AclObject.Kind.BUILT_IN_VIEW, "");

  private AclObjects() {}

  /** Takes the stored name of a table or view. */
  static AclObject ofTable(String name) {
    return new AclObject(AclObject.Kind.TABLE, SqlNames.lower(name));
  }

  static AclObject of(DescribedTable table) {
    return ofTable(table.name());
  }

  static AclObject of(DescribedIndex index) {
    return new AclObject(AclObject.Kind.INDEX, of(index.table()).id());
  }

  static AclObject of(Sequence sequence) {
    return new AclObject(
        sequence.isCounter() ? AclObject.Kind.COUNTER : AclObject.Kind.SEQUENCE, sequence.key());
  }

  static AclObject of(Routine routine, Routines all) {
    SchemaObject object = all.objectOf(routine);
    return new AclObject(
        object.isEnabled() ? AclObject.Kind.PUBLIC_ROUTINE : AclObject.Kind.ROUTINE,
        object.id().storedName());
  }

  /** Takes the stored name of an enum or a domain. */
  static AclObject ofType(String name) {
    return new AclObject(
        AclObject.Kind.TYPE, SqlNames.lower(InternalTables.TYPE_VIEW_PREFIX + name));
  }

  /** A row type has the owner of its table, and an array that of its elements. */
  static AclObject of(TypeList.Type type) {
    if (type.element() != null) {
      return of(type.element());
    }
    return type.isBuiltIn() || type.kind().equals("c")
        ? new AclObject(AclObject.Kind.TYPE, type.isBuiltIn() ? "" : SqlNames.lower(type.name()))
        : ofType(type.name());
  }

  static AclObject ofSchema(Oid namespace, DescribedSchema schema) {
    if (namespace.equals(Naming.PG_CATALOG) || namespace.equals(Naming.INFORMATION_SCHEMA)) {
      return new AclObject(AclObject.Kind.BUILT_IN_SCHEMA, "");
    }
    boolean isPublic = schema.naming().schema(Schema.PUBLIC).equals(Naming.nameOf(namespace));
    return new AclObject(
        AclObject.Kind.SCHEMA,
        Securable.idOfSchema(isPublic ? Schema.PUBLIC : Naming.nameOf(namespace)));
  }
}
