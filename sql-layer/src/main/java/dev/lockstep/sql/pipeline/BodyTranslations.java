package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import java.util.HashMap;
import java.util.Map;

/**
 * The translations of the latest statements inside routines. Calls with literal arguments all have
 * different texts, and would each translate the whole body again. Valid until the schema changes.
 */
final class BodyTranslations {
  private static final int CHARACTERS_MAX = 128 << 10;

  private final Map<String, AnalyzedStatement> statements = new HashMap<>();
  private long characters;

  /** Returns null if the statement is not known. */
  AnalyzedStatement get(String sql) {
    return statements.get(sql);
  }

  void put(String sql, AnalyzedStatement translation) {
    statements.put(sql, translation);
    characters += (long) sql.length() + translation.sql().length();
    if (characters > CHARACTERS_MAX) {
      clear();
    }
  }

  void clear() {
    statements.clear();
    characters = 0;
  }
}
