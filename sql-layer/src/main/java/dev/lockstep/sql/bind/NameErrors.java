package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.runtime.error.ErrorLocation;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.text.NearestNames;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.type.function.FunctionTable;
import dev.lockstep.sql.type.paraphrase.NameProbes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Words the errors about names, and suggests the nearest that exist.
 *
 * <p>Such an error tells the client something about the schema. So it comes with a {@linkplain
 * StatementException#probe probe}, by which a transaction checks at its commit that this still
 * holds.
 */
final class NameErrors {
  private final ExpressionBinder expressions;

  /** The tables and views that the statement has named so far. */
  private final Map<String, CatalogTable> named = new LinkedHashMap<>();

  NameErrors(ExpressionBinder expressions) {
    this.expressions = expressions;
  }

  void note(CatalogTable table) {
    named.put(table.name(), table);
  }

  StatementException noColumn(Expression node, Scope scope) {
    String written = node.span().in(expressions.source());
    String name =
        node.qualifier() == null && written.startsWith("\"")
            ? written + "; a text needs single quotes"
            : qualified(node.qualifier(), node.name());
    List<String> known = new ArrayList<>();
    for (Scope each = scope; each != null; each = each.outer()) {
      each.sources().forEach(source -> known.addAll(namesOf(source.relation())));
    }
    return noColumn(
        "no such column: " + name, node.name(), known, lastPart(node.span(), node.name()));
  }

  /** Returns the error for a column that is listed somewhere in a part of the text. */
  StatementException noColumn(String message, String name, Relation table, Span list) {
    return noColumn(message, name, namesOf(table), list.find(name, expressions.source()));
  }

  private StatementException noColumn(
      String message, String name, List<String> known, @Nullable Span place) {
    return error(
        Refusal.of(SqlState.UNDEFINED_COLUMN, message),
        place,
        NearestNames.nearest(name, known),
        probe(name, table -> table.column(name) == null));
  }

  StatementException ambiguous(Expression node) {
    return error(
        Refusal.of(
            SqlState.AMBIGUOUS_COLUMN,
            "ambiguous column name: " + qualified(node.qualifier(), node.name())),
        node.span(),
        List.of(),
        probe(node.name(), table -> table.column(node.name()) != null));
  }

  /** Returns the error for the qualifier in {@code t.*}. */
  StatementException noSource(String alias, Span star, Scope scope) {
    List<String> known =
        scope.sources().stream().flatMap(each -> Stream.ofNullable(each.alias())).toList();
    return error(
        Refusal.of(SqlState.UNDEFINED_TABLE, "no such table: " + alias),
        star.find(alias, expressions.source()),
        NearestNames.nearest(alias, known),
        null);
  }

  StatementException noTable(@Nullable String schema, String name, Span place, Scope scope)
      throws SQLException {
    List<String> known = new ArrayList<>(expressions.site().catalog().tableNames());
    for (Scope each = scope; each != null; each = each.outer()) {
      known.addAll(each.commonTableNames());
    }
    return error(
        Refusal.of(SqlState.UNDEFINED_TABLE, "no such table: " + qualified(schema, name)),
        lastPart(place, name),
        NearestNames.nearest(name, known),
        NameProbes.ofTable(name));
  }

  /** Points the catalog's refusal of a call at the function's name. */
  StatementException inCall(StatementException refusal, Expression call) {
    List<String> meant = List.of();
    String probe = null;
    if (FunctionTable.find(call.name()) == null
        && refusal.error().sqlState().equals(SqlState.UNDEFINED_FUNCTION.code())) {
      probe = NameProbes.ofFunction(call.name());
      meant =
          NearestNames.nearest(
              call.name(),
              FunctionTable.SECTIONS.stream()
                  .flatMap(section -> section.functions().stream())
                  .flatMap(function -> function.names().stream())
                  .toList());
    }
    return error(refusal, call.span().find(call.name(), expressions.source()), meant, probe);
  }

  /** Returns a query of a column from some of the named tables, or null if there are none. */
  private @Nullable String probe(String column, Predicate<CatalogTable> filter) {
    List<String> tables = named.values().stream().filter(filter).map(CatalogTable::name).toList();
    return tables.isEmpty() ? null : NameProbes.ofColumn(column, tables);
  }

  private StatementException error(
      StatementException refusal,
      @Nullable Span place,
      List<String> meant,
      @Nullable String probe) {
    StatementException error =
        new StatementException(refusal.error(), probe, new ErrorLocation(-1, -1, meant));
    return place == null ? error : expressions.located(error, place);
  }

  /** Returns the place of a name without its qualifiers. */
  private Span lastPart(Span whole, String name) {
    boolean isQuoted = "\"`]'".indexOf(expressions.source().charAt(whole.end() - 1)) >= 0;
    return new Span(
        Math.max(whole.start(), whole.end() - name.length() - (isQuoted ? 2 : 0)), whole.end());
  }

  private static String qualified(@Nullable String qualifier, String name) {
    return qualifier == null ? name : qualifier + "." + name;
  }

  private static List<String> namesOf(Relation relation) {
    return relation.columns().stream()
        .filter(column -> !column.hidden())
        .map(Relation.Column::name)
        .toList();
  }
}
