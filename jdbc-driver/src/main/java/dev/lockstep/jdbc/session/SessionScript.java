package dev.lockstep.jdbc.session;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.jdbc.text.TransactionControl;
import java.util.ArrayList;
import java.util.List;

/** Cuts a text around its {@link SessionStatement}s, and around BEGIN, COMMIT and ROLLBACK. */
final class SessionScript {

  /**
   * A statement for the driver, or consecutive statements for a node.
   *
   * @param statement null unless the piece is a session statement
   * @param control null unless the piece begins or ends a transaction
   */
  record Piece(String sql, SessionStatement statement, TransactionControl control) {}

  private SessionScript() {}

  static List<Piece> piecesOf(String sql) {
    List<Piece> pieces = new ArrayList<>();
    List<DriverSqlToken> tokens = DriverSqlToken.of(sql);
    int othersStart = -1;
    int first = 0;
    boolean isInBody = false;
    for (int end = 0; end <= tokens.size(); end++) {
      if (end < tokens.size() && !tokens.get(end).is(";")) {
        continue;
      }
      if (end > first) {
        int start = tokens.get(first).start();
        String text = sql.substring(start, tokens.get(end - 1).end());
        SessionStatement statement = SessionParser.parse(sql, tokens.subList(first, end));
        TransactionControl control = TransactionControl.of(text);
        if (isInBody && tokens.get(first).is("END")) {
          control = null;
          isInBody = false;
        }
        isInBody |= opensBody(tokens.subList(first, end));
        if (statement != null || control != null) {
          if (othersStart >= 0) {
            pieces.add(new Piece(sql.substring(othersStart, start), null, null));
          }
          pieces.add(new Piece(text, statement, control));
          othersStart = -1;
        } else if (othersStart < 0) {
          othersStart = start;
        }
      }
      first = end + 1;
    }
    if (othersStart >= 0) {
      pieces.add(new Piece(sql.substring(othersStart), null, null));
    }
    return pieces;
  }

  /** Whether the next END closes the body of a trigger or routine, and not a transaction. */
  private static boolean opensBody(List<DriverSqlToken> statement) {
    return statement.stream().skip(1).anyMatch(token -> token.is("BEGIN"));
  }

  /** Whether the pieces begin or end a transaction, other than one around all of them. */
  static boolean controlsTransactions(List<Piece> pieces, boolean mayBeOneTransaction) {
    long controls = pieces.stream().filter(piece -> piece.control() != null).count();
    boolean isOneTransaction =
        mayBeOneTransaction
            && controls == 2
            && pieces.get(0).control() == TransactionControl.BEGIN
            && pieces.get(pieces.size() - 1).control() == TransactionControl.COMMIT;
    return controls > 0 && !isOneTransaction;
  }
}
