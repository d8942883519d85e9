package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.bind.tree.WholeRow;
import dev.lockstep.sql.legacy.LateralRows;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.Application;
import dev.lockstep.sql.type.function.DomainCasts;
import dev.lockstep.sql.type.function.MissingFunctions;
import dev.lockstep.sql.type.paraphrase.Name;
import dev.lockstep.sql.type.paraphrase.Paraphrases;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the meaning of a name in an expression. */
final class NameBinder {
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
    if (!isKnown || site.catalog().databaseName().isEmpty()) {
      MissingFunctions.refuse(name);
    }
    return inlined(Paraphrases.databaseName(site.catalog()), node, scope);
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
      return inlined(Paraphrases.localTimestamp(), node, scope);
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

  private static Template anyColumn(@Nullable Scope scope) throws StatementException {
    if (scope == null) {
      return Paraphrases.nullValue();
    } else if (scope.slots(null).isEmpty()) {
      return anyColumn(scope.outer());
    }
    Scope.Slot first = scope.slots(null).get(0);
    return Paraphrases.column(Name.of(first.source().alias(), first.column().name()));
  }

  private Bound otherThanColumn(Expression node, Scope scope)
      throws StatementException, SQLException {
    String word = node.isWord(node.name()) ? SqlNames.lower(node.name()) : "";
    if (word.equals("true") || word.equals("false")) {
      return new Bound(node, expressions.source(), SqlType.BOOLEAN, List.of());
    } else if (hasRowAddresses
        && SqlNames.same("ctid", node.name())
        && scope.resolve(node.qualifier(), "_rowid_") != null) {
      return inlined(Paraphrases.column(Name.ofRowid(node.qualifier())), node, scope);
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
      return inlined(Paraphrases.user(), node, scope);
    }
    throw errors.noColumn(node, scope);
  }

  private static boolean isFunction(Expression node) {
    return node.isWord("current_catalog") || Paraphrases.isBareFunction(node);
  }

  /** Binds a function without parentheses, or the value of one in FROM. Else returns null. */
  @Nullable Bound withoutColumn(Expression node, Scope scope)
      throws StatementException, SQLException {
    if (isFunction(node)) {
      return Paraphrases.isBareFunction(node)
          ? inlined(Paraphrases.bareFunction(node), node, scope)
          : aboutSession(node, scope);
    }
    Source source = node.qualifier() == null ? scope.source(node.name()) : null;
    return source == null || source.role() != Source.Role.SCALAR
        ? null
        : inlined(
            Paraphrases.column(Name.of(node.name(), source.relation().columns().get(0).name())),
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
    for (Scope each = scope; each != null; each = each.outer()) {
      if (source.role() == Source.Role.RETURNED_ALIAS && each.sources().contains(source)) {
        // In RETURNING, SQLite knows the table only by its name.
        alias = Objects.requireNonNull(each.sources().get(0).alias());
      }
    }
    return new Bound(
        node,
        expressions.source(),
        SqlType.ROW,
        List.of(),
        List.of(),
        new WholeRow(alias, source.relation()));
  }

  Bound inlined(Template definition, Expression node, Scope scope)
      throws StatementException, SQLException {
    Application call =
        new Application(node.name(), node, List.of(), List.of(), List.of(), expressions.site());
    return expressions.inliner().inline(definition, call, scope).inlinedFor(node);
  }

  /** Returns the type of a CASE that reads a column of a translated LATERAL subquery, or null. */
  static @Nullable SqlType lateralElement(Expression choice, Scope scope) {
    Expression call = LateralRows.extractionIn(choice);
    Reference element =
        call == null ? null : scope.resolve(call.operand(0).qualifier(), call.operand(1).name());
    return element == null ? null : element.column().type();
  }
}
