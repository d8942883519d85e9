package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.bind.tree.WholeRow;
import dev.lockstep.sql.legacy.LateralRows;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.SettingFunction;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.Application;
import dev.lockstep.sql.type.function.DomainCasts;
import dev.lockstep.sql.type.function.MissingFunctions;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the meaning of a name in an expression. */
final class NameBinder {
  private static final String USER =
      "(" + SettingFunction.NAME + "('" + SettingFunction.USER + "', FALSE))";

  /** The functions without parentheses. SQLite does not reserve the words, so a column wins. */
  private static final Map<String, String> BARE_FUNCTIONS =
      Map.of(
          "localtime",
          "CURRENT_TIME",
          "current_schema",
          "(current_schema())",
          "current_user",
          USER,
          "session_user",
          USER,
          "current_role",
          USER);

  private final ExpressionBinder expressions;
  private final NameErrors errors;
  private final StandardNames standard;
  private boolean hasRowAddresses;
  private @Nullable Span sortName;
  private @Nullable Reference sortResult;

  NameBinder(ExpressionBinder expressions, NameErrors errors) {
    this.expressions = expressions;
    this.errors = errors;
    this.standard = new StandardNames(expressions);
  }

  StandardNames standard() {
    return standard;
  }

  /**
   * Reads {@code ctid} as the rowid. Migrations use it in UPDATE and DELETE to tell duplicate rows
   * apart. Queries cannot show it, since its values differ from PostgreSQL's.
   */
  void permitRowAddresses() {
    hasRowAddresses = true;
  }

  /** Binds {@code current_catalog} or {@code current_database()}. */
  Bound aboutSession(Expression node, Scope scope) throws StatementException, SQLException {
    String name = SqlNames.lower(node.name());
    Site site = expressions.site();
    // A stored definition would keep the name when it is restored into another database.
    boolean isKnown = site.destination() == Site.Destination.STATEMENT;
    Optional<String> database = isKnown ? site.catalog().databaseName() : Optional.empty();
    if (database.isEmpty()) {
      MissingFunctions.refuse(name);
    }
    return inlined("CAST(" + Words.string(database.orElseThrow()) + " AS TEXT)", node, scope);
  }

  /** Binds a key of ORDER BY in which a name refers to a result, whichever columns there are. */
  Bound sortKey(Expression key, Reference result, Scope scope)
      throws StatementException, SQLException {
    sortName = key.operand(0).bare().span();
    sortResult = result;
    try {
      return expressions.root(key, scope);
    } finally {
      sortName = null;
      sortResult = null;
    }
  }

  /** Binds a column, TRUE or FALSE, a whole row, or a function without parentheses. */
  Bound bind(Expression node, Scope scope) throws StatementException, SQLException {
    if (sortResult != null && node.span().equals(sortName)) {
      return column(node, sortResult);
    } else if (node.isWord("LOCALTIMESTAMP") && !expressions.site().isStored()) {
      return inlined("CAST(CURRENT_TIMESTAMP AS TIMESTAMP)", node, scope);
    } else if (node.isWord(DomainCasts.ANY_COLUMN) && expressions.inliner().isInlining()) {
      return inlined(anyColumn(scope), node, scope);
    }
    Bound asInPostgres = standard.bind(node, scope);
    if (asInPostgres != null) {
      return asInPostgres;
    } else if (node.form() == Form.STAR) {
      return wholeRow(node, scope);
    }
    Reference column = scope.resolve(node.qualifier(), node.name());
    if (column == null) {
      return otherThanColumn(node, scope);
    } else if (!expressions.site().isStored() && scope.isAmbiguous(node.qualifier(), node.name())) {
      throw errors.ambiguous(node);
    } else if (column.isOuter() && node.qualifier() != null) {
      scope.noteUse(column);
    }
    return column(node, column);
  }

  private static String anyColumn(@Nullable Scope scope) {
    if (scope == null) {
      return "NULL";
    } else if (scope.slots(null).isEmpty()) {
      return anyColumn(scope.outer());
    }
    Scope.Slot first = scope.slots(null).get(0);
    String table = first.source().alias();
    return (table == null ? "" : Words.name(table) + ".") + Words.name(first.column().name());
  }

  private Bound otherThanColumn(Expression node, Scope scope)
      throws StatementException, SQLException {
    String word = node.isWord(node.name()) ? SqlNames.lower(node.name()) : "";
    if (word.equals("true") || word.equals("false")) {
      return new Bound(node, expressions.source(), SqlType.BOOLEAN, List.of());
    } else if (hasRowAddresses
        && SqlNames.same("ctid", node.name())
        && scope.resolve(node.qualifier(), "_rowid_") != null) {
      String table = node.qualifier() == null ? "" : Words.name(node.qualifier()) + ".";
      return inlined(table + "_rowid_", node, scope);
    }
    Reference assumed = scope.assume(node.qualifier(), node.name());
    Bound value = assumed == null || isFunction(node) ? withoutColumn(node, scope) : null;
    if (value != null) {
      return value;
    } else if (assumed != null) {
      return column(node, assumed);
    } else if (node.qualifier() == null && scope.source(node.name()) != null) {
      return wholeRow(node, scope);
    } else if (node.isWord("user")) {
      // The word is a common name of columns, aliases and tables, which all come first.
      return inlined(USER, node, scope);
    }
    throw errors.noColumn(node, scope);
  }

  private static boolean isFunction(Expression node) {
    return node.isWord("current_catalog")
        || (node.isWord(node.name()) && BARE_FUNCTIONS.containsKey(SqlNames.lower(node.name())));
  }

  /** Binds a function without parentheses, or the value of one in FROM. Else returns null. */
  @Nullable Bound withoutColumn(Expression node, Scope scope)
      throws StatementException, SQLException {
    if (isFunction(node)) {
      String definition = BARE_FUNCTIONS.get(SqlNames.lower(node.name()));
      return definition == null ? aboutSession(node, scope) : inlined(definition, node, scope);
    }
    Source source = node.qualifier() == null ? scope.source(node.name()) : null;
    return source == null || source.role() != Source.Role.SCALAR
        ? null
        : inlined(
            Words.name(node.name()) + "." + Words.name(source.relation().columns().get(0).name()),
            node,
            scope);
  }

  Bound column(Expression node, Reference reference) {
    return new Bound(
        node, expressions.source(), reference.column().type(), List.of(), List.of(), reference);
  }

  Bound wholeRow(Expression node, Scope scope) throws StatementException {
    Source source = expressions.rows().sourceOf(node, scope);
    String alias = Objects.requireNonNullElse(node.qualifier(), node.name());
    return new Bound(
        node,
        expressions.source(),
        SqlType.ROW,
        List.of(),
        List.of(),
        new WholeRow(alias, source.relation()));
  }

  Bound inlined(String definition, Expression node, Scope scope)
      throws StatementException, SQLException {
    Application call =
        new Application(node.name(), node, List.of(), List.of(), List.of(), expressions.site());
    return expressions.inliner().inline(Template.of(definition), call, scope).inlinedFor(node);
  }

  /** Returns the type of a CASE that reads a column of a translated LATERAL subquery, or null. */
  static @Nullable SqlType lateralElement(Expression choice, Scope scope) {
    Expression call = LateralRows.extractionIn(choice);
    Reference element =
        call == null ? null : scope.resolve(call.operand(0).qualifier(), call.operand(1).name());
    return element == null ? null : element.column().type();
  }
}
