package dev.lockstep.sql.syntax;

import java.util.List;

/** The parts of an {@link Expression} that only one of its forms has. */
public sealed interface Detail {
  /**
   * How a column is named. Quotes decide whether SQLite may read the name as a string or boolean.
   *
   * @param quote the opening quote of the column's name, or an empty string
   */
  record Column(String schema, String quote) implements Detail {}

  /** The words of {@code IS [NOT] [DISTINCT FROM]}. */
  record Is(boolean not, boolean distinctFrom) implements Detail {}

  /**
   * The options of an ordinary call.
   *
   * @param withinGroup whether the call's sort keys stand in WITHIN GROUP
   */
  record Call(boolean distinct, boolean star, boolean withinGroup, boolean ignoresNulls)
      implements Detail {}

  /**
   * The words before each operand of a call: "", FROM and FOR in {@code SUBSTRING(a FROM b FOR c)}.
   */
  record Keywords(List<String> beforeOperands) implements Detail {}

  /** The column that {@code (aclexplode(list)).grantee} takes from the rows of a call. */
  record Field(String name) implements Detail {}

  /** The first argument of RAISE. */
  record Raise(Resolution resolution) implements Detail {}

  /** The direction of a sort key. */
  record Order(boolean descending, Nulls nulls) implements Detail {}

  /** Where NULL is sorted. */
  enum Nulls {
    NULLS_FIRST,
    NULLS_LAST
  }

  /** {@code OVER name}, without parentheses. */
  record WindowName(String name) implements Detail {}

  /**
   * A window in parentheses.
   *
   * @param base the named window that it extends
   * @param bounds the frame's start, and with BETWEEN its end
   */
  record Window(String base, FrameUnit unit, List<Bound> bounds, Exclusion exclusion)
      implements Detail {}

  /** What the offsets of a frame count. */
  enum FrameUnit {
    ROWS,
    RANGE,
    GROUPS
  }

  /** One end of a frame. PRECEDING and FOLLOWING have an offset in the window's {@code clauses}. */
  enum Bound {
    UNBOUNDED_PRECEDING,
    UNBOUNDED_FOLLOWING,
    CURRENT_ROW,
    PRECEDING,
    FOLLOWING
  }

  /** The rows that EXCLUDE takes out of a frame. */
  enum Exclusion {
    NO_OTHERS,
    CURRENT_ROW,
    GROUP,
    TIES
  }
}
