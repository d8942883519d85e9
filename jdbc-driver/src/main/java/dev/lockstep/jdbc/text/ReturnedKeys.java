package dev.lockstep.jdbc.text;

import dev.lockstep.jdbc.cache.SqlCache;
import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.StatementCall;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Asks for generated keys as pgjdbc does: an INSERT, UPDATE or DELETE gets a RETURNING clause, with
 * all columns unless the application names some.
 */
public final class ReturnedKeys {
  private static final Set<String> CHANGES = Set.of("INSERT", "UPDATE", "DELETE");
  private static final Set<String> OTHERS_AFTER_WITH = Set.of("SELECT", "VALUES", "TABLE", "MERGE");
  private static final int NO_CHANGE = -1;
  private static final int HAS_CLAUSE = 0;

  /** For each text, the offset at which the clause belongs, or one of the constants. */
  private static final SqlCache<Integer> PLACES = new SqlCache<>();

  private ReturnedKeys() {}

  /** Whether the text is a single change of rows. */
  public static boolean isChange(String sql) {
    return placeIn(sql) != NO_CHANGE;
  }

  public static StatementCall addedTo(StatementCall call, GeneratedKeys keys) {
    int place = placeIn(call.sql());
    if (place == NO_CHANGE || place == HAS_CLAUSE) {
      return call;
    }
    String columns =
        keys.columns().isEmpty()
            ? "*"
            : keys.columns().stream().map(SqlText::quotedName).collect(Collectors.joining(", "));
    return call.withSql(call.sql().substring(0, place) + " RETURNING " + columns);
  }

  private static int placeIn(String sql) {
    Integer place = PLACES.get(sql);
    if (place == null) {
      place = find(DriverSqlToken.of(sql));
      PLACES.put(sql, place);
    }
    return place;
  }

  private static int find(List<DriverSqlToken> tokens) {
    int count = tokens.size();
    while (count > 0 && tokens.get(count - 1).is(";")) {
      count--;
    }
    String verb = count == 0 ? "" : tokens.get(0).keyword();
    boolean hasClause = false;
    int depth = 0;
    for (DriverSqlToken token : tokens.subList(0, count)) {
      depth += token.is("(") ? 1 : token.is(")") ? -1 : 0;
      String word = depth == 0 ? token.keyword() : "";
      if (token.is(";")) {
        return NO_CHANGE;
      } else if (verb.equals("WITH")
          && (CHANGES.contains(word) || OTHERS_AFTER_WITH.contains(word))) {
        verb = word;
      }
      hasClause |= word.equals("RETURNING");
    }
    return !CHANGES.contains(verb)
        ? NO_CHANGE
        : hasClause ? HAS_CLAUSE : tokens.get(count - 1).end();
  }
}
