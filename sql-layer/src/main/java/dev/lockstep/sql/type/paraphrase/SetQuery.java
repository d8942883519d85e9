package dev.lockstep.sql.type.paraphrase;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.type.function.SetFunction;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/** The paraphrase of calls of {@link SetFunction}s, whose rows stand side by side. */
public final class SetQuery {
  /** Names the source of the sets in a select list. */
  public static final String SELECTED = "lockstep_selected";

  private static final String COLUMN = "lockstep_";

  private final List<String> sets = new ArrayList<>();
  private int parameters;

  /** Adds a call, whose arguments are the next parameters. Returns its number, from 1 on. */
  public int add(SetFunction function, int argumentCount) throws StatementException {
    List<String> arguments = new ArrayList<>();
    for (int i = 0; i < argumentCount; i++) {
      arguments.add("?" + ++parameters);
    }
    sets.add(function.rows(arguments));
    return sets.size();
  }

  /** Returns the query for FROM. With ordinality, the last name is that of the rows' numbers. */
  public Template inFrom(List<Name> columns, boolean withOrdinality) throws StatementException {
    StringJoiner results = new StringJoiner(", ");
    for (int i = 1; i <= columns.size(); i++) {
      String value = withOrdinality && i == columns.size() ? "ordinal" : "c" + i;
      results.add(value + " AS " + columns.get(i - 1).sql());
    }
    return Template.of("(SELECT " + results + " FROM (" + SetFunction.zip(sets) + "))");
  }

  /** Returns the query of the source {@link #SELECTED}. */
  public Template inResults() throws StatementException {
    return inFrom(
        IntStream.rangeClosed(1, sets.size()).mapToObj(i -> Name.of(COLUMN + i)).toList(), false);
  }

  /** Returns the column of {@link #SELECTED} that stands for the call with a number. */
  public static Template column(int number) throws StatementException {
    return Template.of(SELECTED + "." + COLUMN + number);
  }
}
