package dev.lockstep.importer.foreign;

import dev.lockstep.importer.core.ColumnKind;
import dev.lockstep.importer.dialect.DumpToken;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A column defined in an SQL dump. This class also represents a user-defined domain or enum type; a
 * column of such a type copies the type's attributes. Mutable, because a dump spreads a column's
 * definition over several statements.
 */
final class DumpColumn {
  private static final Pattern NO_BOOLEAN = Pattern.compile("-[1-9]\\d*|[2-9]|[1-9]\\d+");

  final String name;
  DumpType type = DumpType.TEXT;

  /**
   * The name of the column's collation in SQLite, such as NOCASE; empty for the default collation.
   */
  String collation = "";

  boolean isNotNull;
  boolean isUnsigned;

  /** The labels of an enum as a list of SQL literals; empty for other types. */
  String labels = "";

  /**
   * The CHECK conditions of the column's type, if that type comes from CREATE DOMAIN. In these
   * conditions, the keyword VALUE stands for the column.
   */
  final List<DumpExpression> domainChecks = new ArrayList<>();

  /** The default in the dump's dialect, or null. */
  DumpExpression defaultValue;

  /** The default if it is a literal; otherwise null. */
  DumpToken defaultLiteral;

  /** The expression of a generated column in the dump's dialect, or null. */
  DumpExpression generatedAs;

  boolean isStored;

  /** The sequence that generates the column's values, or null. */
  DumpSequence sequence;

  /**
   * The value that the column's sequence had reached when the dump started to insert the table's
   * rows.
   */
  long counterBeforeRows;

  /**
   * Whether the statement that sets this column's DEFAULT comes after the table's rows in the dump.
   */
  boolean hasLateDefault;

  /** Whether the target database computes the column, so that an INSERT must omit it. */
  boolean isComputed;

  /**
   * The SQLite expression that replaces the keyword DEFAULT in an INSERT for this column. Null if
   * the column's default or generating expression cannot be translated.
   */
  String translatedDefault = "NULL";

  DumpColumn(String name) {
    this.name = name;
  }

  /**
   * Copies the type, default and other attributes into this column from a domain, an enum type, or
   * a parent table's column.
   */
  void inherit(DumpColumn from) {
    type = from.type;
    collation = from.collation;
    isNotNull = from.isNotNull;

    labels = from.labels;
    domainChecks.addAll(from.domainChecks);
    defaultValue = from.defaultValue;
    defaultLiteral = from.defaultLiteral;
    generatedAs = from.generatedAs;
    isStored = from.isStored;
    sequence = from.sequence;
  }

  /** Makes the column an enum with the given labels. */
  void setLabels(String literals) {
    type = DumpType.ENUM;
    labels = literals;
  }

  /** Widens the type if it cannot hold a literal. MySQL's TINYINT(1) allows more than 0 and 1. */
  void widenFor(DumpToken literal) {
    if (type.kind() == ColumnKind.BOOLEAN && NO_BOOLEAN.matcher(literal.text()).matches()) {
      type = DumpType.of("INTEGER");
    }
  }
}
