package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/** The views of {@code pg_catalog} about constraints and indexes. */
final class KeyViews {
  /** The access methods of indexes, with PostgreSQL's numbers. The first is the default. */
  private static final List<Oid> METHODS =
      List.of(new Oid(403, "btree"), new Oid(783, "gist"), new Oid(2742, "gin"));

  /** The flags of {@code indoption} for DESC, and for NULLS FIRST, which it implies. */
  private static final int DESCENDING = 3;

  record DomainCheck(Domain domain, Oid type, String name, long number) {
    Oid oid() {
      return new Oid(number, type.name() + "." + Naming.local(name));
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
        .localName("conname", DescribedConstraint::name)
        .oid("connamespace", each -> schema.naming().namespaceOf(each.table().name()))
        .text("contype", DescribedConstraint::letter)
        .bool("condeferrable", each -> each.hasDeferral(Constraint.Deferral::deferrable))
        .bool("condeferred", each -> each.hasDeferral(Constraint.Deferral::initiallyDeferred))
        .oid("conrelid", each -> each.table().oid())
        .oid("confrelid", parent.andThen(table -> table == null ? Oid.NONE : table.oid()))
        .text("confupdtype", each -> action(each, Definition.Event.UPDATE))
        .text("confdeltype", each -> action(each, Definition.Event.DELETE))
        .always(true, "convalidated")
        .noOids("contypid")
        .array("conkey", "SMALLINT", DescribedConstraint::positions)
        .array(
            "confkey",
            "SMALLINT",
            each ->
                parent.apply(each) == null
                    ? null
                    : parent.apply(each).positions(each.parentColumns(schema)))
        .sql(
            "conbin",
            each -> each.isCheck() ? "(" + each.table().condition(each.name()) + ")" : null)
        .oid("conindid", each -> each.indexOid(schema))
        .text(
            "confmatchtype",
            each -> each.foreignKey() == null ? " " : each.matchesFull() ? "f" : "s")
        .bool("connoinherit", each -> !each.isCheck())
        .followedBy(ofDomains(schema))
        .always(true, "conislocal")
        .always(0, "coninhcount")
        .noOids("conparentid");
  }

  static List<DomainCheck> domainChecks(DescribedSchema schema) {
    List<DomainCheck> all = new ArrayList<>();
    for (Domain domain : schema.catalog().types().domains()) {
      Oid type = schema.types().ofUser(domain.name()).oid();
      Iterator<Long> numbers =
          Oid.ofConstraints(type.number(), List.copyOf(domain.checks().values())).iterator();
      domain
          .checks()
          .keySet()
          .forEach(name -> all.add(new DomainCheck(domain, type, name, numbers.next())));
    }
    return all;
  }

  private static View<?> ofDomains(DescribedSchema schema) {
    return new View<>(domainChecks(schema))
        .oid("oid", DomainCheck::oid)
        .localName("conname", DomainCheck::name)
        .oid("connamespace", check -> schema.naming().namespaceOf(check.domain().name()))
        .always("c", "contype")
        .always(false, "condeferrable", "condeferred", "connoinherit")
        .noOids("conrelid", "confrelid", "conindid")
        .always(" ", "confupdtype", "confdeltype", "confmatchtype")
        .always(true, "convalidated")
        .oid("contypid", DomainCheck::type)
        .sql("conbin", DomainCheck::condition);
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

  static View<?> indexKeys(DescribedSchema schema) throws SQLException {
    Function<DescribedIndex, String> zeros =
        index -> Vectors.of(index.keys().stream().map(key -> 0));
    return new View<>(DescribedIndex.all(schema))
        .oid("indexrelid", DescribedIndex::oid)
        .oid("indrelid", index -> index.table().oid())
        .bool("indisunique", DescribedIndex::unique)
        .bool("indisprimary", DescribedIndex::primary)
        .always(false, "indisclustered")
        .always(true, "indisvalid")
        .number("indnatts", index -> index.keys().size())
        .number("indnkeyatts", index -> index.keys().size())
        .text(
            "indkey", index -> Vectors.of(index.keys().stream().map(DescribedIndex.Key::position)))
        .text(
            "indoption",
            index ->
                Vectors.of(index.keys().stream().map(key -> key.descending() ? DESCENDING : 0)))
        .sql("indpred", DescribedIndex::condition)
        .sql("indexprs", DescribedIndex::expressions)
        .text("indclass", zeros)
        .text("indcollation", zeros)
        .always(true, "indimmediate", "indisready", "indislive")
        .bool("indisexclusion", index -> index.exclusion() != null)
        .always(false, "indcheckxmin", "indisreplident")
        .bool("indnullsnotdistinct", DescribedIndex::hasEqualNulls);
  }

  static View<?> indexes(DescribedSchema schema) throws SQLException {
    return new View<>(DescribedIndex.all(schema))
        .schemaOf("schemaname", DescribedIndex::name)
        .localName("tablename", index -> index.table().name())
        .localName("indexname", DescribedIndex::name)
        .text("indexdef", index -> index.definition(schema.naming()))
        .nulls("TEXT", "tablespace");
  }

  static Oid methodOf(DescribedIndex index) {
    return METHODS.stream()
        .filter(method -> method.name().equals(index.method()))
        .findFirst()
        .orElse(METHODS.get(0));
  }

  static View<?> methods() {
    return new View<>(METHODS)
        .oid("oid", method -> method)
        .text("amname", Oid::name)
        .always(OidForms.NO_NAME, "amhandler")
        .always("i", "amtype");
  }
}
