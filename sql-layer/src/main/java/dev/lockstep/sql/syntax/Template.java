package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.Span;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The definition of a function in SQL: one self-contained expression, in which {@code ?1}, {@code
 * ?2} and so on stand for the arguments.
 */
public record Template(String sql, Expression body) {
  private static final int CACHED_MAX = 1_000;
  private static final int CACHED_CHARACTERS_MAX = 1_000;
  private static final Map<String, Template> CACHE = new ConcurrentHashMap<>();

  /** Returns a definition of Lockstep's own, which is parsed only once. */
  public static Template of(String sql) throws StatementException {
    Template template = CACHE.get(sql);
    if (template == null) {
      template = new Template(sql, new SqlParser(sql, Dialect.EXTENDED).parseExpression());
      if (sql.length() <= CACHED_CHARACTERS_MAX && CACHE.size() < CACHED_MAX) {
        CACHE.put(sql, template);
      }
    }
    return template;
  }

  /** Whether a parameter is the whole operand of a CAST. */
  public boolean isCast(Span parameter) {
    return sql.startsWith("CAST(", parameter.start() - "CAST(".length())
        && sql.startsWith(" AS ", parameter.end());
  }

  /** Whether a parameter is a whole argument of a call, so that no operator can tear it apart. */
  public boolean isWholeArgument(Span parameter) {
    return (sql.startsWith("(", parameter.start() - 1)
            || sql.startsWith(", ", parameter.start() - 2))
        && (sql.startsWith(")", parameter.end()) || sql.startsWith(",", parameter.end()));
  }
}
