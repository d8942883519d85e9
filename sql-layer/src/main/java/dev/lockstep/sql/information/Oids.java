package dev.lockstep.sql.information;

import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.text.SqlNames;

/**
 * An object's OID is its name as SQL spells it. So joins work, and a {@code regclass} reads as in
 * PostgreSQL.
 */
final class Oids {
  /** Stands for no object. */
  static final String NONE = "0";

  private Oids() {}

  static String of(DescribedTable table) {
    return table == null ? NONE : Sequence.spelled(table.name());
  }

  static String of(Sequence sequence) {
    return Sequence.spelled(SqlNames.lower(sequence.name()));
  }

  /** Returns the OID of the rule that, in PostgreSQL, holds a view's query. */
  static String ofRule(DescribedTable view) {
    return of(view) + "._RETURN";
  }
}
