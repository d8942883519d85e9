package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;

/** The views of {@code pg_catalog} about constraints and indexes. */
final class KeyViews {
  /** The access method of all indexes. */
  static final String METHOD = "btree";

  /** The flags of {@code indoption} for DESC, and for NULLS FIRST, which it implies. */
  private static final int DESCENDING = 3;

  record DomainCheck(Domain domain, String name) {
    String oid() {
      return Sequence.spelled(domain.name()) + "." + Sequence.spelled(name);
    }

    String condition() {
      Words words = Words.of(domain.checks().get(name));
      return "(" + words.replaceEach(i -> words.are(i, "VALUE") ? "VALUE" : null) + ")";
    }
  }

  private KeyViews() {}

  static View<?> constraints(DescribedSchema schema) throws SQLException {
    List<DescribedConstraint> all = schema.constraints();
    Function<DescribedConstraint, DescribedTable> parent =
        each -> each.foreignKey() == null ? null : schema.table(each.foreignKey().parent().name());
    return new View<>(all)
        .oid("oid", DescribedConstraint::oid)
        .text("conname", DescribedConstraint::name)
        .oid("connamespace", each -> View.SCHEMA)
        .text("contype", each -> SqlNames.lower(each.type().substring(0, 1)))
        .bool("condeferrable", each -> each.hasDeferral(Constraint.Deferral::deferrable))
        .bool("condeferred", each -> each.hasDeferral(Constraint.Deferral::initiallyDeferred))
        .oid("conrelid", each -> Oids.of(each.table()))
        .oid("confrelid", parent.andThen(Oids::of))
        .text("confupdtype", each -> action(each, Definition.Event.UPDATE))
        .text("confdeltype", each -> action(each, Definition.Event.DELETE))
        .bool("convalidated", each -> true)
        .noOids("contypid")
        .array("conkey", "SMALLINT", each -> each.table().positions(each.columns()))
        .array(
            "confkey",
            "SMALLINT",
            each ->
                parent.apply(each) == null
                    ? null
                    : parent.apply(each).positions(each.parentColumns(schema)))
        .text(
            "conbin",
            each -> each.isCheck() ? "(" + each.table().condition(each.name()) + ")" : null)
        .followedBy(ofDomains(schema));
  }

  static List<DomainCheck> domainChecks(DescribedSchema schema) {
    return schema.catalog().types().domains().stream()
        .flatMap(
            domain -> domain.checks().keySet().stream().map(name -> new DomainCheck(domain, name)))
        .toList();
  }

  private static View<?> ofDomains(DescribedSchema schema) {
    return new View<>(domainChecks(schema))
        .oid("oid", DomainCheck::oid)
        .text("conname", DomainCheck::name)
        .oid("connamespace", check -> View.SCHEMA)
        .text("contype", check -> "c")
        .bool("condeferrable", check -> false)
        .bool("condeferred", check -> false)
        .noOids("conrelid", "confrelid")
        .text("confupdtype", check -> " ")
        .text("confdeltype", check -> " ")
        .bool("convalidated", check -> true)
        .oid("contypid", check -> Sequence.spelled(check.domain().name()))
        .text("conbin", DomainCheck::condition);
  }

  private static String action(DescribedConstraint constraint, Definition.Event event) {
    if (constraint.foreignKey() == null) {
      return " ";
    }
    return switch (constraint.action(event)) {
      case "CASCADE" -> "c";
      case "RESTRICT" -> "r";
      case "SET NULL" -> "n";
      case "SET DEFAULT" -> "d";
      default -> "a";
    };
  }

  static View<?> indexKeys(DescribedSchema schema) throws StatementException, SQLException {
    return new View<>(DescribedIndex.all(schema))
        .oid("indexrelid", DescribedIndex::oid)
        .oid("indrelid", index -> Oids.of(index.table()))
        .bool("indisunique", DescribedIndex::unique)
        .bool("indisprimary", DescribedIndex::primary)
        .bool("indisclustered", index -> false)
        .bool("indisvalid", index -> true)
        .number("indnatts", index -> index.keys().size())
        .number("indnkeyatts", index -> index.keys().size())
        .text(
            "indkey", index -> Vectors.of(index.keys().stream().map(DescribedIndex.Key::position)))
        .text(
            "indoption",
            index ->
                Vectors.of(index.keys().stream().map(key -> key.descending() ? DESCENDING : 0)))
        .text("indpred", DescribedIndex::condition);
  }

  static View<?> indexes(DescribedSchema schema) throws StatementException, SQLException {
    return new View<>(DescribedIndex.all(schema))
        .text("schemaname", index -> View.SCHEMA)
        .text("tablename", index -> index.table().name())
        .text("indexname", DescribedIndex::name)
        .text("indexdef", DescribedIndex::definition);
  }

  static View<?> methods() {
    return new View<>(List.of(METHOD)).oid("oid", name -> name).text("amname", name -> name);
  }
}
