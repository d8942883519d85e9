package dev.lockstep.sql.catalog;

import dev.lockstep.sql.catalog.SchemaObject.Kind;

/**
 * What the stored catalog records about an object. Each null leaves the property of the {@link
 * SchemaObject} to what its stored form says.
 *
 * @param oid 0 until the object has one
 * @param definition the user's statement, for a kind of object that SQLite's form cannot express
 */
public record CatalogRow(
    int oid, Kind kind, ObjectId owner, ClientDialect dialect, String definition) {

  public static final CatalogRow EMPTY = new CatalogRow(0, null, null, null, null);

  /** Whether the object would be another one without this row. */
  public boolean definesObject() {
    return kind != null || owner != null || definition != null;
  }

  public CatalogRow withOid(int other) {
    return new CatalogRow(other, kind, owner, dialect, definition);
  }

  public CatalogRow withKind(Kind other) {
    return new CatalogRow(oid, other, owner, dialect, definition);
  }

  public CatalogRow withOwner(ObjectId other) {
    return new CatalogRow(oid, kind, other, dialect, definition);
  }

  public CatalogRow withDialect(ClientDialect other) {
    return new CatalogRow(oid, kind, owner, other, definition);
  }

  public CatalogRow withDefinition(String other) {
    return new CatalogRow(oid, kind, owner, dialect, other);
  }
}
