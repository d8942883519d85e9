package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.lower.value.CollationKeys;
import dev.lockstep.sql.lower.value.LongDecimals;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/** The lowered results of a SELECT or of RETURNING. They may change until they are written. */
final class ResultList {
  private final Results results;
  private final QueryLowering queries;
  private final List<Operand> values = new ArrayList<>();

  /** The indexes of the values that are columns of a star. */
  private final BitSet ofStar = new BitSet();

  ResultList(Results results, QueryLowering queries) throws StatementException {
    this.results = results;
    this.queries = queries;
    queries.context().setComputesResults(true);
    for (Results.Item item : results.items()) {
      for (Bound value : item.values()) {
        ofStar.set(values.size(), item.isStar());

        values.add(
            item.isStar()
                ? queries.context().longDecimals().ofStored(columnOfStar(value))
                : queries.expressions().checked(value));
      }
    }
    queries.context().setComputesResults(false);
  }

  static Operand columnOfStar(Bound column) {
    Source.Role role = column.meaning() instanceof Reference name ? name.source().role() : null;
    if (role == Source.Role.RETURNED_JOIN) {
      return Operand.ofColumn(column, JoinedValues.held(column), column.type(), column.column());
    }
    String table = role == Source.Role.RETURNED_ALIAS ? null : column.syntax().qualifier();
    String sql = (table == null ? "" : Words.name(table) + ".") + Words.name(column.name());
    return Operand.ofColumn(column, sql, column.type(), column.column());
  }

  /** Returns a value for each column, which may be replaced. */
  List<Operand> values() {
    return values;
  }

  /**
   * Gives each decimal the form that columns of the relation hold.
   *
   * @param isRead whether other SQL reads the values, and might compare them
   */
  void widen(Relation relation, boolean isRead) {
    for (int i = 0; i < values.size(); i++) {
      Operand value = values.get(i);
      SqlType type =
          relation.complete() && i < relation.columns().size() ? relation.type(i) : value.type();
      Operand result = queries.context().longDecimals().asResult(value, type);
      // With a numeric affinity, SQLite would round the texts that meet this column.
      boolean mayRound =
          isRead
              && type.isWide()
              && !result.isLong()
              && value.literal() == null
              && !value.is(Kind.NULL)
              && LongDecimals.areKeptAt(queries.context().site());
      values.set(i, mayRound ? result.with("+(" + result.sql() + ")", result.type()) : result);
    }
  }

  /** Makes a decimal a number, which fails for a long value. */
  void shorten(int index) {
    if (index < values.size() && values.get(index).isLong()) {
      values.set(index, values.get(index).with(values.get(index).sql(), values.get(index).type()));
    }
  }

  boolean isOfStar(int index) {
    return ofStar.get(index);
  }

  /** Writes the values. SQLite labels a result with its SQL, so a changed one may need an alias. */
  void write(EditedText text, boolean keepsLabels) throws StatementException {
    Site site = queries.context().site();
    for (int i = 0; i < values.size() && site.destination() == Site.Destination.VIEW; i++) {
      values.set(i, CollationKeys.recorded(values.get(i), site, false));
    }
    int next = 0;
    for (Results.Item item : results.items()) {
      List<Operand> own = values.subList(next, next + item.values().size());
      next += own.size();
      Span span = item.tree().expression().span();
      if (!item.isStar()) {
        String sql = own.get(0).sql();
        boolean needsAlias = keepsLabels && item.tree().alias() == null && !hasItsLabel(item, sql);
        text.replace(span, needsAlias ? sql + " AS " + SqlNames.quoted(item.label()) : sql);
      } else if (item.isListed() || hasChanged(item, own)) {
        StringJoiner list = new StringJoiner(", ");
        for (int i = 0; i < own.size(); i++) {
          list.add(own.get(i).sql() + " AS " + Words.name(item.values().get(i).name()));
        }
        text.replace(span, list.toString());
      }
    }
  }

  private static boolean hasChanged(Results.Item star, List<Operand> columns) {
    return IntStream.range(0, columns.size())
        .anyMatch(i -> !columns.get(i).sql().equals(columnOfStar(star.values().get(i)).sql()));
  }

  private boolean hasItsLabel(Results.Item item, String sql) {
    Bound value = item.values().get(0);
    return sql.equals(item.label())
        || (item.tree().expression().form() == Form.COLUMN
            && value.meaning() instanceof Reference
            && value.name().equals(item.label())
            && !sql.endsWith(")"))
        || queries.labels().differOnlyInNumbers(sql, item.label(), value);
  }
}
