package dev.lockstep.flyway;

import java.util.regex.Pattern;

/** The kinds of statement that affect a migration's transaction or its foreign keys. */
enum StatementKind {
  BEGIN(
      "(BEGIN (DEFERRED|IMMEDIATE|EXCLUSIVE)? (WORK|TRANSACTION( \\w+)?)?|START TRANSACTION)"
          + "( ISOLATION LEVEL (SERIALIZABLE|REPEATABLE READ|READ (UN)?COMMITTED))? ;? $"),
  COMMIT("(COMMIT|END) (WORK|TRANSACTION( \\w+)?)? ;? $"),
  ROLLBACK("(ROLLBACK|ABORT) (WORK|TRANSACTION( \\w+)?)? ;? $"),
  FOREIGN_KEYS_ON(foreignKeys("ON|YES|TRUE|1")),
  FOREIGN_KEYS_OFF(foreignKeys("OFF|NO|FALSE|0")),
  DELETE("DELETE|TRUNCATE"),
  CREATE_TABLE("CREATE TABLE"),
  DROP_TABLE("DROP TABLE"),
  /** Any other statement that can start a foreign key action, such as a cascade. */
  OVERWRITE("UPDATE|REPLACE|MERGE|WITH|INSERT OR REPLACE"),
  INSERT("INSERT"),
  VACUUM("VACUUM ;? $"),
  /** What Flyway runs outside a transaction on PostgreSQL, besides a plain VACUUM. */
  MAINTENANCE(
      "(CREATE|DROP) (UNIQUE )?INDEX CONCURRENTLY\\b|VACUUM\\b|REINDEX"
          + " (SCHEMA|DATABASE|SYSTEM)\\b"),
  OTHER("");

  /** Matches any white space and comments. */
  private static final String GAP = "(?:\\s|(?:--|//)[^\\n]*+|/\\*.*?\\*/)*+";

  private final Pattern start;

  /** Takes a regular expression for the statement's start, in which a space stands for a gap. */
  StatementKind(String start) {
    this.start = Pattern.compile(("(?is) (?:" + start + ")").replace(" ", GAP));
  }

  private static String foreignKeys(String values) {
    return "PRAGMA (\\W?main\\W? \\. )?\\W?foreign_keys\\W? [=(] \\W?(" + values + ")\\b";
  }

  static StatementKind of(String sql) {
    for (StatementKind kind : values()) {
      if (kind.start.matcher(sql).lookingAt()) {
        return kind;
      }
    }
    return OTHER;
  }

  boolean mayCascade() {
    return this == DELETE || this == DROP_TABLE || this == OVERWRITE;
  }
}
