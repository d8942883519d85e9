package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.jdbc.RawResult;
import dev.lockstep.sql.runtime.value.ColumnType;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** How the web port sends timestamps. */
public enum TimestampFormat {
  /** As in {@code 2026-07-01 10:00:00}, which JavaScript takes for local time. */
  STORED,

  /**
   * As in {@code 2026-07-01T10:00:00+00:00}. Applies only to the standard SQL mode. In SQLite's
   * mode, the zone is unknown, and a changed text would no longer equal the stored one.
   */
  ZONED;

  private static final Pattern STORED_TEXT =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d(\\.\\d+)?");

  /** Returns an action that formats, in place, a row of the connection's latest result. */
  Consumer<Object[]> formatter(RawConnection connection, RawResult result) {
    if (this == STORED || !connection.isStandardMode()) {
      return row -> {};
    }
    List<RawResult.Column> columns = result.columns();
    int[] timestamps =
        IntStream.range(0, columns.size())
            .filter(i ->
                ColumnType.of(columns.get(i).declaredType()).kind() == ColumnType.Kind.TIMESTAMP)
            .toArray();
    return row -> {
      for (int i : timestamps) {
        if (row[i] instanceof String text && STORED_TEXT.matcher(text).matches()) {
          row[i] = text.replace(' ', 'T') + "+00:00";
        }
      }
    };
  }
}
