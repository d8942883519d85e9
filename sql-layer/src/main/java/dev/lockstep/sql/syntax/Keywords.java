package dev.lockstep.sql.syntax;

import java.util.Set;

/** The words that have a fixed role in SQLite's grammar. All its other keywords can be names. */
final class Keywords {
  static final Set<String> RESERVED =
      setOf(
          "ADD ALL ALTER AND AS AUTOINCREMENT BETWEEN CASE CHECK COLLATE COMMIT CONSTRAINT CREATE"
              + " DEFAULT DEFERRABLE DELETE DISTINCT DROP ELSE ESCAPE EXCEPT EXISTS FOREIGN FROM"
              + " GROUP HAVING IN INDEX INSERT INTERSECT INTO IS ISNULL JOIN LIMIT NOT NOTHING"
              + " NOTNULL NULL ON OR ORDER PRIMARY REFERENCES RETURNING SELECT SET TABLE THEN TO"
              + " TRANSACTION UNION UNIQUE UPDATE USING VALUES WHEN WHERE");

  /** The reserved words that PostgreSQL's dumps use as names without quotes. */
  static final Set<String> NAMES_IN_DUMPS =
      setOf(
          "ADD ALTER AUTOINCREMENT COMMIT DELETE DROP ESCAPE INDEX INSERT NOTHING SET TRANSACTION"
              + " UPDATE");

  /** These can be names, but an alias only after AS. */
  static final Set<String> BEFORE_JOIN = setOf("NATURAL LEFT RIGHT FULL OUTER INNER CROSS");

  private Keywords() {}

  static Set<String> setOf(String words) {
    return Set.of(words.split(" "));
  }
}
