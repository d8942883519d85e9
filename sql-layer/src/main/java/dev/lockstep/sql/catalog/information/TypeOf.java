package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.bind.describe.Descriptions;
import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Lineage;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.information.OidValues.Known;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.SqlType;
import java.sql.SQLException;
import java.util.List;

/** The function {@code pg_typeof}. Its result is a constant that follows from the binder's type. */
final class TypeOf {
  /** The type of a string or NULL to which no place has given one. */
  private static final Oid UNKNOWN = new Oid(705, "unknown");

  private TypeOf() {}

  static String definition(CatalogCall call) throws StatementException, SQLException {
    Oid type = of(call.arguments().get(0), call.schema());
    call.oids().add(call.node(), Known.of(List.of(type)));
    // The argument stays, because it may be the aggregate that groups the query.
    return "CASE WHEN ?1 IS NULL THEN %1$s ELSE %1$s END".formatted(Words.string(type.name()));
  }

  private static Oid of(Bound value, DescribedSchema schema)
      throws StatementException, SQLException {
    if (value.written().form() == Form.GROUP) {
      return of(value.operand(0), schema);
    } else if (value.written().form() == Form.STRING || value.written().form() == Form.NULL) {
      return UNKNOWN;
    }
    TypeList.Type declared = declared(value, schema);
    if (declared != null) {
      return declared.oid();
    } else if (value.is(SqlType.Kind.DYNAMIC)) {
      throw Refusal.unsupported("pg_typeof cannot tell the type of this value; cast it");
    }
    // The binder spells all floating-point elements REAL.
    String name =
        value.type().custom() instanceof ArrayType array
                && array.element().kind() == ColumnType.Kind.REAL
            ? "FLOAT8[]"
            : Descriptions.typeOf(value, schema.catalog()).declaration();
    return schema.types().of(DescribedType.of(name)).oid();
  }

  /**
   * Returns the type of a table's column, or the domain of a cast. The binder knows only the base
   * type of a domain. Returns null for other values.
   */
  private static TypeList.Type declared(Bound value, DescribedSchema schema)
      throws StatementException, SQLException {
    Expression written = value.written();
    if (written.form() == Form.CAST || written.form() == Form.POSTFIX_CAST) {
      Domain domain = schema.catalog().types().domainNamedBy(written.name());
      return domain == null ? null : schema.types().ofUser(domain.name());
    }
    Lineage lineage =
        value.meaning() instanceof Reference name ? name.column().lineage() : Lineage.UNKNOWN;
    if (lineage.values().size() == 1) {
      return declared(lineage.values().get(0), schema);
    }
    DescribedTable table = lineage.table() == null ? null : schema.table(lineage.table().name());
    return table == null
        ? null
        : schema.columnsOf(table).stream()
            .filter(column -> SqlNames.same(column.name(), lineage.stored().name()))
            .map(schema.types()::of)
            .findFirst()
            .orElse(null);
  }
}
