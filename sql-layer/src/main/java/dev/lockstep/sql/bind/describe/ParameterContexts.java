package dev.lockstep.sql.bind.describe;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundChange;
import dev.lockstep.sql.bind.tree.BoundFrom;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.BoundStatement;
import dev.lockstep.sql.bind.tree.Rows;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.pipeline.inference.Nullability;
import dev.lockstep.sql.pipeline.inference.ParameterTypes;
import dev.lockstep.sql.pipeline.inference.ValueType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.function.Overload;
import dev.lockstep.sql.type.function.Signature;
import java.util.ArrayList;
import java.util.List;

/** Gives each parameter the type of the column, the operand or the overload that it meets first. */
record ParameterContexts(DescribedTypes types, ParameterTypes found) {
  void visit(BoundStatement statement) {
    if (statement instanceof BoundStatement.Read read) {
      query(read.query());
    } else if (statement instanceof BoundChange change) {
      change.with().forEach(table -> query(table.query()));
      if (change instanceof BoundChange.Insert insert) {
        insert(insert);
      } else if (change instanceof BoundChange.Searched searched) {
        assignments(change.table(), searched.assignments());
        from(searched.from());
        expressions(searched.clauses());
        limits(searched.limits());
      }
      expressions(change.returning().values());
    }
  }

  private void insert(BoundChange.Insert insert) {
    BoundQuery rows = insert.rows();
    if (rows != null) {
      rows.selects()
          .forEach(row -> store(insert.table(), insert.targets(), row.results().values()));
      query(rows);
    }
    for (BoundChange.Upsert upsert : insert.upserts()) {
      assignments(insert.table(), upsert.assignments());
      expressions(upsert.clauses());
    }
  }

  private void assignments(CatalogTable table, List<BoundChange.Assignment> assignments) {
    for (BoundChange.Assignment assignment : assignments) {
      store(table, assignment.targets(), valuesOf(assignment.value()));
      expression(assignment.value());
    }
  }

  private void store(CatalogTable table, List<BoundChange.Target> targets, List<Bound> values) {
    for (int i = 0; i < Math.min(targets.size(), values.size()); i++) {
      Bound value = values.get(i).bare();
      CatalogTable.Column column = isParameter(value) ? table.column(targets.get(i).name()) : null;
      if (column != null) {
        found.stored(Integer.parseInt(value.name()), column);
      }
    }
  }

  private void query(BoundQuery query) {
    query.with().forEach(table -> query(table.query()));
    for (BoundSelect select : query.selects()) {
      expressions(select.results().values());
      from(select.from());
      expressions(select.clauses());
    }
    query.orderBy().forEach(key -> expression(key.node()));
    limits(query.limits());
  }

  private void from(BoundFrom from) {
    joins(from.joins());
    // A parameter that stands alone is the argument of a function such as json_each.
    meet(from.expressions(), ValueType.TEXT);
    expressions(from.expressions());
  }

  private void joins(List<BoundJoin> joins) {
    for (BoundJoin join : joins) {
      if (join.origin() instanceof BoundJoin.Derived derived) {
        query(derived.query());
      } else if (join.origin() instanceof BoundJoin.Packed packed) {
        query(packed.query());
      } else if (join.origin() instanceof BoundJoin.Nested nested) {
        joins(nested.joins());
      }
    }
  }

  private void limits(List<Bound> limits) {
    limits.forEach(limit -> limit.forEach(part -> meet(List.of(part), ValueType.BIGINT)));
  }

  private void expressions(List<Bound> nodes) {
    for (Bound node : nodes) {
      expression(node);
    }
  }

  private void expression(Bound node) {
    expressions(node.operands());
    expressions(node.clauses());
    if (node.meaning() instanceof Subquery subquery) {
      query(subquery.query());
    } else if (node.meaning() instanceof Overload overload) {
      if (node.operands().stream().anyMatch(ParameterContexts::isParameter)) {
        operation(node, overload.signature());
      }
    } else if (node.form() == Form.COMPARISON) {
      comparison(Rows.sidesOf(node));
    }
  }

  private void operation(Bound node, Signature signature) {
    List<Bound> operands = node.operands();
    if (node.form() == Form.ARITHMETIC && firstType(operands).family().isNumber()) {
      meet(operands, firstType(operands));
    } else if (node.form() == Form.SIMPLE_CASE) {
      List<Bound> compared = new ArrayList<>(operands);
      compared.removeAll(Alternatives.of(node));
      meet(compared, firstType(compared));
    } else if (node.form() == Form.BITWISE || node.form() == Form.CAST) {
      meet(operands, types.of(node));
    }
    List<Bound> alike = node.isCallOf("nullif") ? operands : Alternatives.of(node);
    meet(alike, firstType(alike));
    for (int i = 0; i < operands.size(); i++) {
      if (isParameter(operands.get(i))) {
        ColumnType wanted = signature.parameter(i).type().toColumnType();
        meet(operands.subList(i, i + 1), DescribedTypes.spelled(wanted, ValueType.ANY));
      }
    }
  }

  /** Compares the sides column by column. */
  private void comparison(List<Bound> sides) {
    List<List<Bound>> rows = sides.stream().map(ParameterContexts::valuesOf).toList();
    int width = rows.stream().mapToInt(List::size).min().orElse(0);
    for (int i = 0; i < width; i++) {
      List<Bound> column = new ArrayList<>();
      for (List<Bound> row : rows) {
        column.add(row.get(i));
      }
      if (column.stream().anyMatch(ParameterContexts::isParameter)) {
        meet(column, firstType(column));
      }
    }
  }

  private static List<Bound> valuesOf(Bound row) {
    Bound inner = row.ungrouped();
    if (inner.form() == Form.SUBQUERY && inner.meaning() instanceof Subquery subquery) {
      return subquery.query().first().results().values();
    }
    return inner.form() == Form.ROW ? inner.operands() : List.of(row);
  }

  private ValueType firstType(List<Bound> values) {
    for (Bound value : values) {
      ValueType type = types.of(value);
      if (type.isKnown()) {
        // The digits of a computed value say nothing about those of the parameter.
        return value.column() == null && (value.is(Kind.DECIMAL) || value.type().isMoment())
            ? ValueType.declared(DescribedTypes.unlimited(value.type().toConversionTarget()).sql())
            : type;
      }
    }
    return ValueType.ANY;
  }

  private void meet(List<Bound> values, ValueType type) {
    for (Bound value : values) {
      if (isParameter(value)) {
        found.meets(Integer.parseInt(value.bare().name()), type, Nullability.UNKNOWN);
      }
    }
  }

  private static boolean isParameter(Bound value) {
    return value.bare().form() == Form.PARAMETER;
  }
}
