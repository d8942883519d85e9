package dev.lockstep.sql.type.paraphrase;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.lower.value.Clocks;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.SettingFunction;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.TypeNames;
import dev.lockstep.sql.type.function.Overload;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The paraphrases of names and expressions. Released indexes and views contain their results. */
public final class Paraphrases {
  private static final String LOGIN = SettingFunction.NAME + "('" + SettingFunction.USER + "'";

  private static final String SESSION_USER = "(" + LOGIN + ", FALSE))";

  private static final String ROLE = SettingFunction.NAME + "('role'";

  private static final String USER =
      "(coalesce(nullif(%s, FALSE), 'none'), %s))".formatted(ROLE, SESSION_USER);

  /** The functions without parentheses. SQLite does not reserve the words, so a column wins. */
  private static final Map<String, String> BARE_FUNCTIONS =
      Map.of(
          "localtime", "CURRENT_TIME",
          "current_schema", "(current_schema())",
          "current_user", USER,
          "session_user", SESSION_USER,
          "current_role", USER);

  private Paraphrases() {}

  /** Whether a translation has the paraphrase of {@code session_user}. */
  public static boolean readsLogin(String translation) {
    return translation.contains(LOGIN);
  }

  /** Whether a translation has the paraphrase of {@code current_user}. */
  public static boolean readsUser(String translation) {
    return translation.contains(ROLE);
  }

  public static Template parentheses() throws StatementException {
    return Template.of("(?1)");
  }

  public static Template nullValue() throws StatementException {
    return Template.of("NULL");
  }

  /** Returns TRUE or FALSE in a spelling that no alias can hide. */
  public static Template truth(boolean value) throws StatementException {
    return Template.of(value ? "(1 = 1)" : "(1 = 0)");
  }

  /** Returns the key of GROUP BY that names a result by its index, which counts from 0. */
  public static Template position(int index) throws StatementException {
    return Template.of(Integer.toString(index + 1));
  }

  public static Template column(Name column) throws StatementException {
    return Template.of(column.sql());
  }

  /** Returns a column that may be one of several tables, as after {@code FULL JOIN … USING}. */
  public static Template firstNotNull(List<Name> columns) throws StatementException {
    return columns.size() == 1
        ? column(columns.get(0))
        : Template.of("coalesce(" + Name.list(columns) + ")");
  }

  public static Template localTimestamp() throws StatementException {
    return Template.of("CAST(CURRENT_TIMESTAMP AS TIMESTAMP)");
  }

  /** Returns the name of the database, which the catalog must know. */
  public static Template databaseName(Catalog catalog) throws StatementException, SQLException {
    return Template.of("CAST(" + Words.string(catalog.databaseName().orElseThrow()) + " AS TEXT)");
  }

  public static Template user() throws StatementException {
    return Template.of(USER);
  }

  public static boolean isBareFunction(Expression word) {
    return word.isWord(word.name()) && BARE_FUNCTIONS.containsKey(SqlNames.lower(word.name()));
  }

  /** Takes a word for which {@link #isBareFunction} holds. */
  public static Template bareFunction(Expression word) throws StatementException {
    return Template.of(Objects.requireNonNull(BARE_FUNCTIONS.get(SqlNames.lower(word.name()))));
  }

  /** Returns the keyword of a clock that a stored definition has in lowered form. */
  public static Template clock(Clocks.Clock clock) throws StatementException {
    return Template.of(clock.name());
  }

  /** Returns the argument that a synonym passes on. */
  public static Template argumentOf(Overload.Synonym synonym) throws StatementException {
    return Template.of(synonym.argument());
  }

  /**
   * Returns {@code ?1 = ANY (ARRAY[?2, …])} as a test with IN.
   *
   * @param casts those of the array, from the outermost on; each is applied to the elements
   */
  public static Template inList(boolean isNot, int elements, List<Expression> casts)
      throws StatementException {
    StringJoiner list = new StringJoiner(", ", isNot ? "?1 NOT IN (" : "?1 IN (", ")");
    for (int i = 0; i < elements; i++) {
      String element = "?" + (i + 2);
      for (int cast = casts.size() - 1; cast >= 0; cast--) {
        element = "CAST(" + element + " AS " + TypeNames.elementOf(casts.get(cast).name()) + ")";
      }
      list.add(element);
    }
    return Template.of(list.toString());
  }

  /** Returns {@code (?1, ?2, …) IS [NOT] NULL}. */
  public static Template valuesAreNull(int count, boolean isNot) throws StatementException {
    return allAreNull(IntStream.rangeClosed(1, count).mapToObj(i -> "?" + i), isNot);
  }

  /** Returns {@code IS [NOT] NULL} of a row with these columns. */
  public static Template columnsAreNull(List<Name> columns, boolean isNot)
      throws StatementException {
    return allAreNull(columns.stream().map(Name::sql), isNot);
  }

  private static Template allAreNull(Stream<String> values, boolean isNot)
      throws StatementException {
    return Template.of(
        values
            .map(value -> value + (isNot ? " IS NOT NULL" : " IS NULL"))
            .collect(Collectors.joining(" AND ", "(", ")")));
  }

  /**
   * Returns the list of keys that groups by a whole row.
   *
   * @param rowid tells a row that an outer join has not found from a row of NULLs, if needed
   */
  public static Template groupKeys(List<Name> columns, @Nullable Name rowid)
      throws StatementException {
    String missing = rowid == null ? "" : ", " + rowid.sql() + " IS NULL";
    return Template.of("(" + Name.list(columns) + missing + ")");
  }

  /**
   * Returns {@code ?1} under a common table that has a table's name, but not the row of RETURNING.
   *
   * @param deleted the columns of that row, to show it as well; empty to leave it out
   */
  public static Template overOtherRows(Name table, List<Name> deleted) throws StatementException {
    return Template.of(
        ("(WITH %1$s AS NOT MATERIALIZED (SELECT * FROM main.%1$s AS lockstep_earlier"
                + " WHERE lockstep_earlier._rowid_ <> %1$s._rowid_%2$s)"
                + " SELECT ?1 AS lockstep_result)")
            .formatted(
                table.sql(), deleted.isEmpty() ? "" : " UNION ALL SELECT " + Name.list(deleted)));
  }

  /** Returns a query in parentheses, whose columns get these names unless there are none. */
  public static Template renamed(String query, List<Name> columns) throws StatementException {
    return Template.of(
        columns.isEmpty()
            ? query
            : "(WITH lockstep_view (%s) AS %s SELECT * FROM lockstep_view)"
                .formatted(Name.list(columns), query));
  }
}
