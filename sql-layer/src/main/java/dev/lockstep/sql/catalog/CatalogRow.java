package dev.lockstep.sql.catalog;

import dev.lockstep.sql.catalog.SchemaObject.Kind;

/**
 * What the stored catalog records about an object. Each null leaves the property of the {@link
 * SchemaObject} to what its stored form says.
 *
 * @param oid 0 until the object has one
 * @param dialect the translation that a view, index or trigger got. Releases up to 0.5.0 also wrote
 *     {@code LOCKSTEP}, {@code POSTGRESQL_0_4}, {@code LOCKSTEP_IN_UPGRADE} and {@code
 *     POSTGRESQL_IN_UPGRADE}
 * @param definition the user's statement, for a kind of object that SQLite's form cannot express
 */
public record CatalogRow(int oid, Kind kind, ObjectId owner, String dialect, String definition) {

  /** The dialect of every view, index and trigger that this release translates. */
  private static final String PRESENT_DIALECT = "POSTGRESQL";

  public static final CatalogRow EMPTY = new CatalogRow(0, null, null, null, null);

  /** Whether the object would be another one without this row. */
  public boolean definesObject() {
    return kind != null || owner != null || definition != null;
  }

  public boolean hasPresentDialect() {
    return PRESENT_DIALECT.equals(dialect);
  }

  /** Whether {@code *} over USING is known to have PostgreSQL's order in the stored form. */
  public boolean ordersJoinsLikePostgres() {
    return dialect != null && dialect.startsWith(PRESENT_DIALECT);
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

  public CatalogRow withPresentDialect() {
    return new CatalogRow(oid, kind, owner, PRESENT_DIALECT, definition);
  }

  public CatalogRow withDefinition(String other) {
    return new CatalogRow(oid, kind, owner, dialect, other);
  }
}
