package dev.lockstep.jdbc;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.protocol.StatementCall;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Cuts a text around its {@link SessionStatement}s, and around BEGIN, COMMIT and ROLLBACK. */
final class SessionScript {

  /**
   * A statement for the driver, or consecutive statements for a node.
   *
   * @param statement null unless the piece is a session statement
   */
  record Piece(String sql, SessionStatement statement, boolean isControl) {}

  private SessionScript() {}

  static List<Piece> piecesOf(String sql) {
    List<Piece> pieces = new ArrayList<>();
    List<DriverSqlToken> tokens = DriverSqlToken.of(sql);
    int othersStart = -1;
    int first = 0;
    for (int end = 0; end <= tokens.size(); end++) {
      if (end < tokens.size() && !tokens.get(end).is(";")) {
        continue;
      }
      if (end > first) {
        int start = tokens.get(first).start();
        String text = sql.substring(start, tokens.get(end - 1).end());
        SessionStatement statement = SessionParser.parse(sql, tokens.subList(first, end));
        // END may also close the body of a trigger.
        boolean isControl = !tokens.get(first).is("END") && TransactionControl.of(text) != null;
        if (statement != null || isControl) {
          if (othersStart >= 0) {
            pieces.add(new Piece(sql.substring(othersStart, start), null, false));
          }
          pieces.add(new Piece(text, statement, isControl));
          othersStart = -1;
        } else if (othersStart < 0) {
          othersStart = start;
        }
      }
      first = end + 1;
    }
    if (othersStart >= 0) {
      pieces.add(new Piece(sql.substring(othersStart), null, false));
    }
    return pieces;
  }

  /**
   * Gives each part of a call its own parameters. Returns null if the parts' numbers of parameters
   * do not add up, as when two parts share one.
   */
  static List<StatementCall> shareOut(StatementCall call, List<String> parts) {
    Object[] values = call.parameterRows().get(0);
    List<StatementCall> calls = new ArrayList<>();
    int start = 0;
    for (String part : parts) {
      int end = start + SqlText.countParameters(part);
      if (end > values.length) {
        return null;
      }
      calls.add(new StatementCall(part, List.<Object[]>of(Arrays.copyOfRange(values, start, end))));
      start = end;
    }
    return start == values.length ? calls : null;
  }
}
