package dev.lockstep.sql.runtime.value;

import java.util.regex.Pattern;

/**
 * Everything that the rest of Lockstep knows about a built-in {@link CustomType}: its names, its
 * first format, its casts and its {@linkplain #key key}. The {@link TypeRegistry} lists the
 * definitions. The binder, the indexes, the catalog's views, the importer and the dump follow them.
 */
public interface TypeDefinition extends CustomType {
  /** Returns the first log format in which a statement may have the stored name. */
  int format();

  /** Returns PostgreSQL's number for the type, or 0 if an extension brings it. */
  int oid();

  @Override
  default String storedName() {
    return StoredTypeName.ofDefined(name());
  }

  /** Returns the further spellings of the name, or null. */
  default Pattern synonyms() {
    return null;
  }

  /** Returns the extension that PostgreSQL needs for the type, or null. */
  default String extension() {
    return null;
  }

  /** Returns PostgreSQL's letter for the category, as in {@code pg_type.typcategory}. */
  default char category() {
    return 'U';
  }

  /** Whether a release took a cast to this name for one to a text, beside unchecked columns. */
  default boolean wasText() {
    return false;
  }

  /** Returns the cast to another type, or null. Every type can also be cast to a text. */
  default TypeCast castTo(ColumnType target) {
    return null;
  }

  /** Returns the cast from another type, or null. Every type can also be read from a text. */
  default TypeCast castFrom(ColumnType source) {
    return null;
  }
}
