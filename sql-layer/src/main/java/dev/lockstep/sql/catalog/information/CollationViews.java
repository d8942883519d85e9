package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.stored.NameNumbers;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Lists PostgreSQL's basic collations, ICU's root, and those that users define or declare. */
final class CollationViews {
  private record Row(long number, String name, Oid namespace, Collation order) {
    Oid oid() {
      return new Oid(number, Sequence.spelled(name));
    }
  }

  private static final Row DEFAULT = new Row(100, "default", Naming.PG_CATALOG, Collation.C);
  private static final List<Row> BASIC =
      List.of(
          DEFAULT,
          new Row(950, "C", Naming.PG_CATALOG, Collation.C),
          new Row(951, "POSIX", Naming.PG_CATALOG, Collation.C));

  /** The value of {@code collencoding} for a collation that serves every encoding. */
  private static final int ANY_ENCODING = -1;

  private final DescribedSchema schema;

  /** The collations that have been seen, by their names in lower case. */
  private final Map<String, Row> rows = new LinkedHashMap<>();

  CollationViews(DescribedSchema schema) {
    this.schema = schema;
    BASIC.forEach(row -> rows.put(SqlNames.lower(row.name()), row));
    for (SchemaObject each : schema.model().objects(Kind.COLLATION)) {
      String name = each.name();
      Collation order = schema.catalog().collations().find(name);
      rows.putIfAbsent(
          SqlNames.lower(name),
          new Row(each.oid(), name, schema.naming().namespaceOf(name), order));
    }
  }

  static Oid of(TypeList.Type type) {
    TypeList.Type scalar = type.element() == null ? type : type.element();
    return scalar.category().equals("S") ? DEFAULT.oid() : Oid.NONE;
  }

  Oid of(DescribedColumn column) {
    return column.collation() == null
        ? of(schema.types().of(column.type()))
        : named(column.collation()).oid();
  }

  private Row named(String name) {
    return rows.computeIfAbsent(
        SqlNames.lower(name),
        key ->
            new Row(
                NameNumbers.COLLATION.of(key),
                name,
                Naming.PG_CATALOG,
                Objects.requireNonNullElse(Collations.builtIn(name), Collation.C)));
  }

  View<?> view() throws SQLException {
    named("und" + Collation.ICU_SUFFIX);
    schema.columns().stream()
        .map(DescribedColumn::collation)
        .filter(Objects::nonNull)
        .forEach(this::named);
    return new View<>(List.copyOf(rows.values()))
        .oid("oid", Row::oid)
        .text("collname", Row::name)
        .oid("collnamespace", Row::namespace)
        .always(Oid.OWNER, "collowner")
        .text("collprovider", row -> row.equals(DEFAULT) ? "d" : row.order().isIcu() ? "i" : "c")
        .bool("collisdeterministic", row -> !SqlNames.same(row.name(), "NOCASE"))
        .always(ANY_ENCODING, "collencoding")
        .text("collcollate", CollationViews::systemLocale)
        .text("collctype", CollationViews::systemLocale)
        .text("colliculocale", row -> row.order().isIcu() ? row.order().locale() : null)
        .nulls("TEXT", "collversion");
  }

  private static String systemLocale(Row row) {
    return row.equals(DEFAULT) || row.order().isIcu()
        ? null
        : BASIC.contains(row) ? row.name() : "C";
  }
}
