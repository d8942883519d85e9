package dev.lockstep.sql.ddl.source;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Constraint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Pairs the stored form of a table with its written text, expression by expression. */
public final class WrittenTable {
  /** A check, default or generated column in both forms. The constraint is of the stored form. */
  public record Computation(Constraint constraint, String stored, String written) {
    /** False for a default that calls a function which did not exist when it was defined. */
    public boolean isTranslated() {
      return !SqlTexts.tokens(stored).stream()
          .filter(Computation::isNoParenthesis)
          .toList()
          .equals(SqlTexts.tokens(written).stream().filter(Computation::isNoParenthesis).toList());
    }

    private static boolean isNoParenthesis(String token) {
      return !token.equals("(") && !token.equals(")");
    }
  }

  public final TableText stored;
  public final TableText written;
  public final Map<TableText.Place, List<Computation>> computations = new LinkedHashMap<>();

  /**
   * Parses both forms.
   *
   * @param writtenSql null if the table has no text; its stored form then stands in
   */
  public WrittenTable(String storedSql, String writtenSql) throws StatementException {
    stored = TableText.stored(storedSql);
    written =
        writtenSql == null
            ? TableText.stored(TableText.withoutTypeChecks(storedSql))
            : TableText.written(writtenSql);
    Map<TableText.Place, List<Constraint>> originals = written.computations();
    stored
        .computations()
        .forEach((place, constraints) ->
            computations.put(place, pair(constraints, originals.getOrDefault(place, List.of()))));
  }

  private List<Computation> pair(List<Constraint> constraints, List<Constraint> originals) {
    List<Computation> pairs = new ArrayList<>();
    for (int i = 0; i < constraints.size(); i++) {
      String text = stored.expressionText(constraints.get(i));
      // An identity column can have a default that nobody wrote.
      String original =
          originals.size() == constraints.size() ? written.expressionText(originals.get(i)) : text;
      pairs.add(new Computation(constraints.get(i), text, original));
    }
    return pairs;
  }

  public List<Computation> at(TableText.Place place) {
    return computations.getOrDefault(place, List.of());
  }
}
