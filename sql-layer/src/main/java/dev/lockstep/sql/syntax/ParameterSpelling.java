package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.util.Iterator;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** How a statement's author has written its parameters: {@code ?}, {@code ?2} or {@code :name}. */
public final class ParameterSpelling extends TreeWalker<RuntimeException> {
  private final String sql;
  private final NavigableMap<Integer, Expression> byOffset = new TreeMap<>();

  public ParameterSpelling(ParsedStatement statement) {
    this.sql = statement.sql();
    statement(statement.tree());
  }

  @Override
  public void expression(Expression node) {
    if (node.form() == Form.PARAMETER) {
      byOffset.put(node.span().start(), node);
    }
    super.expression(node);
  }

  /** Returns a part of the statement with each parameter as {@code ?n}. */
  public String numbered(Span part) {
    StringBuilder text = new StringBuilder();
    int position = part.start();
    for (Expression parameter : byOffset.subMap(part.start(), part.end()).values()) {
      text.append(sql, position, parameter.span().start()).append('?').append(parameter.name());
      position = parameter.span().end();
    }
    return text.append(sql, position, part.end()).toString();
  }

  /**
   * Gives the numbered parameters of a translation their spelling again. Returns null if the
   * translation has moved, repeated or dropped one.
   */
  public @Nullable String restore(String translated) {
    if (byOffset.isEmpty()) {
      return translated;
    }
    Iterator<Expression> written = byOffset.values().iterator();
    StringBuilder text = new StringBuilder();
    int position = 0;
    for (SqlToken token : SqlTokens.of(translated)) {
      if (token.type() == SqlToken.Type.VARIABLE) {
        Expression parameter = written.hasNext() ? written.next() : null;
        if (parameter == null
            || !translated.substring(token.start() + 1, token.end()).equals(parameter.name())) {
          return null;
        }
        text.append(translated, position, token.start()).append(parameter.span().in(sql));
        position = token.end();
      }
    }
    return written.hasNext()
        ? null
        : text.append(translated, position, translated.length()).toString();
  }
}
