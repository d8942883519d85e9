package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.ColumnKind;
import dev.lockstep.cli.importer.core.TargetSettings;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.syntax.text.SqlNames;

/**
 * The Lockstep type to which a column of a dump is translated.
 *
 * @param declaration the type in the new table
 * @param standardType what the declaration means in the standard mode
 * @param caveat how the new type behaves differently, for the report; empty if it does not
 * @param domain the target's domain over this type; empty if there is none
 */
record DumpType(
    String declaration,
    ColumnKind kind,
    ColumnType standardType,
    Notation notation,
    String caveat,
    String domain) {
  static final DumpType TEXT = of("TEXT");
  static final DumpType ENUM =
      TEXT.withCaveat("enum became TEXT with a CHECK, and is sorted alphabetically");

  /**
   * How the dump encodes a column's values, for cases where the {@link ColumnKind} is not enough to
   * parse them.
   */
  enum Notation {
    PLAIN,
    /** Each value is a number written as a string of raw bytes, as MySQL dumps a BIT column. */
    BITS,

    /**
     * Each value is the id (OID) of a PostgreSQL large object, whose content is elsewhere in the
     * dump.
     */
    LARGE_OBJECT,
    /**
     * It is unknown how the values are encoded, because the dump contains the table's rows but not
     * its CREATE TABLE.
     */
    UNKNOWN,
    /** An instant, which is in the dump's time zone unless it has an offset. */
    INSTANT
  }

  static DumpType of(String declaration) {
    boolean isBinary = SqlNames.upper(declaration).matches("(?:(?:VAR)?BINARY|BYTEA)\\b.*");
    return new DumpType(
        declaration,
        isBinary ? ColumnKind.BLOB : ColumnKind.of(declaration),
        ColumnType.of(declaration),
        Notation.PLAIN,
        "",
        "");
  }

  /** Returns a type of the standard mode that plain SQLite lacks. */
  static DumpType of(String declaration, CustomType custom) {
    return new DumpType(
        declaration,
        ColumnKind.of(custom.storedName()),
        ColumnType.of(custom),
        Notation.PLAIN,
        "",
        "");
  }

  boolean isCustom() {
    return standardType.custom() != null;
  }

  /** Returns the declaration with which plain SQLite keeps the values as they are. */
  String staged() {
    return isCustom() ? standardType.sql() : declaration;
  }

  DumpType inDomain(String name) {
    return new DumpType(declaration, kind, standardType, notation, caveat, name);
  }

  /**
   * Returns TEXT as the substitute for an unsupported type, with a warning for the import report.
   */
  static DumpType textInPlaceOf(String original) {
    return TEXT.withCaveat(original + " became TEXT, and is compared and sorted as text");
  }

  /** Whether this type only stores the values of the original, and computes otherwise. */
  boolean isSubstitute() {
    return !caveat.isEmpty() || notation == Notation.LARGE_OBJECT;
  }

  DumpType written(Notation other) {
    return new DumpType(declaration, kind, standardType, other, caveat, domain);
  }

  DumpType withCaveat(String other) {
    return new DumpType(declaration, kind, standardType, notation, other, domain);
  }

  /**
   * Returns SQL that rounds the expression to this type's scale, because SQLite ignores a declared
   * scale.
   */
  String rounded(String expression, TargetSettings target) {
    if (kind == ColumnKind.WHOLE && expression.contains("1.0 /")) {
      return "round(" + expression + ")";
    }
    if (kind != ColumnKind.NUMBER || standardType.scale() == ColumnType.UNLIMITED) {
      return expression;
    }
    if (target.isStandardMode()) {
      return "round(" + expression + ", " + standardType.scale() + ")";
    }
    // Scale up and round twice. The inner round() removes the floating-point error that makes
    // SQLite's round(0.075, 2) return 0.07 instead of 0.08.
    String unit = "1" + "0".repeat(standardType.scale()) + ".0";
    return "(round(round((" + expression + ") * " + unit + ", 6)) / " + unit + ")";
  }
}
