package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.MissingFunctions;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Expands or refuses the functions that are written without parentheses, such as LOCALTIME. SQLite
 * does not reserve these words, so each may also be the name of a column. Also puts the name of the
 * database in place of {@code current_database()} and {@code current_catalog}.
 */
public final class BareFunctions extends TreeWalker<RuntimeException> {
  private static final Map<String, String> EXPANSIONS =
      Map.of("localtime", "CURRENT_TIME", "current_schema", "(current_schema())");
  private static final Set<String> MISSING =
      Set.of("current_user", "session_user", "current_role", "current_catalog");

  private static final Set<String> DATABASE = Set.of("current_catalog", "current_database");

  private final Map<String, List<Span>> uses = new TreeMap<>();

  /** The result columns that their text labels, inner ones first. */
  private final List<QueryTree.Output> unnamed = new ArrayList<>();

  private BareFunctions() {}

  /** Replaces each word, unless the statement or one of its tables has a column of that name. */
  public static String expand(ParsedStatement statement, Catalog catalog)
      throws StatementException, SQLException {
    BareFunctions found = new BareFunctions();
    found.statement(statement.tree());
    if (found.uses.isEmpty()) {
      return statement.sql();
    }
    EditedText text = new EditedText(statement.sql());
    for (String word : found.uses.keySet()) {
      if (word.equals("current_database") || !found.mayBeColumn(word, statement.sql(), catalog)) {
        String expansion = expansion(word, statement.tree(), catalog);
        found.uses.get(word).forEach(span -> text.replace(span, expansion));
      }
    }
    for (QueryTree.Output output : found.unnamed) {
      String label = text.original(output.span());
      if (!text.current(output.span()).equals(label)) {
        text.replace(output.span(), text.current(output.span()) + " AS " + SqlNames.quoted(label));
      }
    }
    return text.current();
  }

  private static String expansion(String word, StatementTree tree, Catalog catalog)
      throws StatementException, SQLException {
    // A stored definition would keep the name when it is restored into another database.
    boolean isStored = tree instanceof Definition && !(tree instanceof Definition.CreateTableAs);
    Optional<String> name =
        DATABASE.contains(word) && !isStored ? catalog.databaseName() : Optional.empty();
    if (name.isPresent()) {
      return "CAST(" + Words.string(name.get()) + " AS TEXT)";
    }
    MissingFunctions.refuse(word);
    return EXPANSIONS.get(word);
  }

  @Override
  public void expression(Expression node) {
    if (node.form() == Expression.Form.CALL
        && node.name().equals("current_database")
        && node.operands().isEmpty()) {
      uses.computeIfAbsent(node.name(), key -> new ArrayList<>()).add(node.span());
    }
    String word = node.form() == Expression.Form.COLUMN ? SqlNames.lower(node.name()) : "";
    if ((EXPANSIONS.containsKey(word) || MISSING.contains(word))
        && node.isWord(word)) {
      uses.computeIfAbsent(word, key -> new ArrayList<>()).add(node.span());
    }
    super.expression(node);
  }

  @Override
  public void query(QueryTree query) {
    super.query(query);
    QueryTree.Select first = query.selects().get(0);
    if (!uses.isEmpty() && !first.isValues()) {
      first.outputs().stream().filter(output -> output.alias() == null).forEach(unnamed::add);
    }
  }

  private boolean mayBeColumn(String word, String sql, Catalog catalog) throws SQLException {
    int occurrences = 0;
    for (SqlToken token : SqlTokens.withCasts(sql)) {
      if (token.isName()
          && !sql.startsWith("(", token.end())
          && SqlNames.same(token.unquoted(sql), word)) {
        occurrences++;
      }
      CatalogTable table = token.isName() ? catalog.table(token.unquoted(sql)) : null;
      if (table != null && table.column(word) != null) {
        return true;
      }
    }
    return occurrences > uses.get(word).size();
  }
}
