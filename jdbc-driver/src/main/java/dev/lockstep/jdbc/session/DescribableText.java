package dev.lockstep.jdbc.session;

import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.jdbc.session.SessionScript.Piece;
import dev.lockstep.jdbc.session.SessionStatement.Fragment;
import java.util.List;
import java.util.stream.Collectors;

/** Lets a node describe a query with functions that only the driver can execute. */
public final class DescribableText {
  private DescribableText() {}

  /** Returns a text without such calls that has the same statements, parameters and columns. */
  public static String of(String sql, boolean isStandardMode) {
    if (!isStandardMode || !SqlTraits.of(sql).mayChangeSession()) {
      return sql;
    }
    List<Piece> pieces = SessionScript.piecesOf(sql);
    return pieces.stream().anyMatch(DescribableText::hasCalls)
        ? pieces.stream().map(DescribableText::of).collect(Collectors.joining())
        : sql;
  }

  private static boolean hasCalls(Piece piece) {
    return piece.statement() instanceof SessionStatement.Calls
        || piece.statement() instanceof SessionStatement.RowCalls;
  }

  private static String of(Piece piece) {
    if (piece.statement() instanceof SessionStatement.Calls select) {
      return select.calls().stream()
          .map(SessionArguments::standInColumn)
          .collect(Collectors.joining(", ", "SELECT ", ";"));
    } else if (piece.statement() instanceof SessionStatement.RowCalls select) {
      return select.pieces().stream()
          .map(Fragment::described)
          .collect(Collectors.joining(" ", "", ";"));
    }
    // Only the statements for a node have kept their semicolons.
    return piece.statement() == null && piece.control() == null ? piece.sql() : piece.sql() + ";";
  }
}
