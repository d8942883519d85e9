package dev.lockstep.sql.syntax;

import java.util.List;
import java.util.stream.Stream;

/** The sort keys of an index, and the condition of a partial one. */
public record IndexKey(List<Expression> sortKeys, Expression where) {
  /** Returns the indexed expressions without their directions, followed by the condition. */
  public List<Expression> expressions() {
    return Stream.concat(sortKeys.stream().map(key -> key.operand(0)), Stream.ofNullable(where))
        .toList();
  }
}
