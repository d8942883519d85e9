package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.DerivedCollation;
import dev.lockstep.sql.type.DerivedCollation.Derivation;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.List;

/** Derives the collations of texts from the leaves up, so that no function need care for them. */
final class CollationBinder {
  private CollationBinder() {}

  /** Returns the type of a column whose stored definition names a collation. */
  static SqlType ofColumn(SqlType type, String name) {
    Collation collation = type.isUntyped() ? Collations.builtIn(name) : null;
    return type.withCollation(name)
        .with(collation == null ? null : new DerivedCollation(collation, Derivation.IMPLICIT));
  }

  /** Makes the names in a view of the catalog sort by code point, as PostgreSQL's do. */
  static BoundQuery ofCatalog(BoundQuery view) {
    List<Relation.Column> columns =
        view.result().columns().stream()
            .map(each -> each.is(Kind.TEXT) ? each.withType(ofColumn(each.type(), "C")) : each)
            .toList();
    return new BoundQuery(
        view.tree(),
        view.source(),
        view.with(),
        view.selects(),
        view.orderBy(),
        view.limits(),
        new Relation(columns, view.result().complete(), view.result().primaryKey()));
  }

  /** Gives a node the collation that follows from its operands. */
  static Bound derived(Bound node) throws StatementException {
    DerivedCollation own = node.type().collation();
    if (node.meaning() instanceof Reference || node.isSubquery()) {
      return own == null ? node : node.withType(node.type().with(own.ofColumn()));
    } else if (!holdsTexts(node)) {
      return own == null || node.is(Kind.DYNAMIC)
          ? node
          : node.withType(node.type().with((DerivedCollation) null));
    } else if (node.form() == Form.COLLATE || node.form() == Form.SIMPLE_CASE) {
      // Their overloads know that not all operands count.
      return node;
    }
    DerivedCollation common = DerivedCollation.among(node.operands());
    return common == null ? node : node.withType(node.type().with(common));
  }

  /** An array of texts hands their collation on to the elements that are taken from it. */
  private static boolean holdsTexts(Bound node) {
    return node.is(Kind.TEXT)
        || (node.is(Kind.CUSTOM)
            && node.type().custom() instanceof ArrayType array
            && array.element().kind() == ColumnType.Kind.TEXT);
  }
}
