package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.DerivedCollation;
import dev.lockstep.sql.type.DerivedCollation.Derivation;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.Typed;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Orders texts by the {@linkplain Collation#key keys} of their collation. Equality needs none. */
public final class CollationKeys {
  private CollationKeys() {}

  /** Returns the collation that orders some values. It is C if they are no texts. */
  public static Collation among(List<? extends Typed> values, Site site) throws StatementException {
    // Stored SQL has its keys already.
    if (site.isStored() || !values.stream().allMatch(value -> value.type().isUntyped())) {
      return Collation.C;
    }
    Collation ofDatabase = site.catalog().collations().ofDatabase();
    DerivedCollation derived = DerivedCollation.among(values);
    if (derived != null) {
      return derived.orElse(ofDatabase);
    }
    // Beside a column without a type, a string may stand for anything.
    boolean areTexts =
        values.stream().anyMatch(value -> value.is(Kind.TEXT) && !value.adapts())
            || (values.stream().anyMatch(value -> value.is(Kind.TEXT))
                && values.stream().allMatch(value -> value.adapts() || value.is(Kind.NULL)));
    return areTexts ? ofDatabase : Collation.C;
  }

  /** Returns the SQL to sort by in place of a value, or null if the value itself will do. */
  static @Nullable String sortKey(Operand value, Site site) throws StatementException {
    Collation collation = among(List.of(value), site);
    return collation.isIcu() ? collation.key().around(value.sql()) : null;
  }

  /** Returns values in the form in which SQLite orders them as a collation does. */
  public static List<Operand> keys(List<Operand> values, Collation collation) {
    return !collation.isIcu()
        ? values
        : values.stream()
            .map(value ->
                value.is(Kind.NULL)
                    ? value
                    : value.with(collation.key().around(value.sql()), SqlType.DYNAMIC))
            .toList();
  }

  /** Whether an expression could be taken for one with a collation of ICU. */
  public static boolean mayUseIcu(Bound node, Site site) {
    return site.catalog().collations().ofDatabase().isIcu()
        || node.contains(part -> {
          DerivedCollation own = part.type().collation();
          return own != null && own.collation().isIcu();
        });
  }

  /**
   * Adds a clause to the key of an index or to the result of a view, because the lowered SQL no
   * longer shows its collation. A column still does.
   *
   * @param withDefault whether the database's collation is recorded too
   */
  public static Operand recorded(Operand value, Site site, boolean withDefault)
      throws StatementException {
    Bound node = value.node();
    DerivedCollation own = value.type().collation();
    boolean hasOwn = own != null && own.derivation() != Derivation.DEFAULT;
    if (node == null
        || node.is(Form.COLUMN)
        || value.type().ignoresCase()
        || (node.is(Form.COLLATE) && Collations.isOfSqlite(node.ungrouped().name()))
        || !(hasOwn || withDefault)
        || (own != null && own.derivation() == Derivation.CONFLICT)
        || !value.type().isUntyped()
        || site.isStored()) {
      return value;
    }
    Collation collation = among(List.of(value), site);
    if (!collation.isIcu() && !(hasOwn && mayUseIcu(node, site))) {
      return value;
    }
    String sql = node.bare().form() == Form.COLUMN ? value.sql() : "(" + value.sql() + ")";
    return value.with(sql + " " + Collations.storedClause(collation), value.type());
  }
}
