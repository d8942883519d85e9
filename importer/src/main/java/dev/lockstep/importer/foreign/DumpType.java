package dev.lockstep.importer.foreign;

import dev.lockstep.importer.core.ColumnKind;
import dev.lockstep.importer.shared.TargetSettings;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.text.SqlNames;

/**
 * The Lockstep type to which a column of a dump is translated.
 *
 * @param declaration the type in the new table
 * @param standardType what the declaration means in the standard mode
 * @param caveat how the new type behaves differently, for the report; empty if it does not
 */
public record DumpType(
    String declaration,
    ColumnKind kind,
    ColumnType standardType,
    Notation notation,
    String caveat) {
  public static final String NOCASE_CAVEAT =
      "case-insensitive text became COLLATE NOCASE, which ignores only the case of A to Z";

  static final DumpType TEXT = of("TEXT");
  static final DumpType ENUM =
      TEXT.withCaveat("enum became TEXT with a CHECK, and is sorted alphabetically");

  /**
   * How the dump encodes a column's values, for cases where the {@link ColumnKind} is not enough to
   * parse them.
   */
  public enum Notation {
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
        ColumnType.of(declaration).widened(),
        Notation.PLAIN,
        "");
  }

  /** Returns the type of a column of the standard mode, given its declaration in SQLite. */
  public static DumpType ofStored(String stored, boolean isRowid) {
    ColumnType type = ColumnType.ofColumn(stored, isRowid);
    boolean isUnchecked =
        type.kind() == ColumnType.Kind.ANY
            && !SqlNames.same(stored, "BLOB")
            && !SqlNames.same(stored, "money");
    return new DumpType(
        StoredTypeName.shown(stored),
        isUnchecked ? ColumnKind.TEXT : ColumnKind.of(stored),
        type,
        type.variant() == ColumnType.Variant.WITH_ZONE ? Notation.INSTANT : Notation.PLAIN,
        "");
  }

  /** Whether values are texts with rules of their own, as arrays and documents are. */
  public boolean isCustomText() {
    return standardType.custom() != null && kind == ColumnKind.TEXT;
  }

  /**
   * Whether the options of CREATE COLLATION make it ignore case: it is nondeterministic, has ICU's
   * strength 1 or 2, and lacks ICU's "case level".
   */
  public static boolean ignoresCase(String collationOptions) {
    String options = SqlNames.lower(collationOptions);
    return options.matches(".*deterministic ?= ?false.*")
        && options.matches(".*(?:ks-level[12]|colstrength=(?:primary|secondary)).*")
        && !options.matches(".*(?:-kc|colcaselevel).*");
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

  public DumpType written(Notation other) {
    return new DumpType(declaration, kind, standardType, other, caveat);
  }

  DumpType withCaveat(String other) {
    return new DumpType(declaration, kind, standardType, notation, other);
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
