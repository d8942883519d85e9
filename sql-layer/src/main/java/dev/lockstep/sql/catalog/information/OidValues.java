package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.bind.SchemaViews.Compared;
import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Knows which values of one statement are OIDs, and which objects each can identify. To the binder,
 * an OID is an integer or a text. Where the two forms meet, this class converts one of them.
 */
final class OidValues {
  /** Each converted parameter repeats the names of the objects, so a long list keeps its type. */
  private static final int CONVERTED_PARAMETERS_MAX = 8;

  /** Supplies the OIDs of all objects that have names. */
  interface Everything {
    List<Oid> get() throws StatementException, SQLException;
  }

  /**
   * The objects that a value can identify.
   *
   * @param isComplete false if it may identify others too
   * @param isAlias whether the value shows other names than a column would, as a regproc does
   */
  record Known(Set<Oid> oids, boolean isComplete, boolean isAlias) {
    static Known of(Collection<Oid> oids) {
      return new Known(new LinkedHashSet<>(oids), true, false);
    }
  }

  private static final Known ANY = new Known(Set.of(), false, false);

  /** The columns in the queries of the views, and the casts such as {@code 't'::regclass}. */
  private final Map<Expression, Known> sources = new IdentityHashMap<>();

  private final Set<String> columnNames = new HashSet<>();
  private final Everything everything;

  /** Inside a recursion, the binder knows only where the first rows come from. */
  private boolean mayRecur;

  OidValues(Everything everything) {
    this.everything = everything;
  }

  void expectRecursion() {
    mayRecur = true;
  }

  void addColumn(String name, Expression value, Collection<Oid> oids) {
    columnNames.add(name);
    sources.put(value, Known.of(oids));
  }

  void add(Expression value, Known known) {
    sources.put(value, known);
  }

  /** Returns what a value identifies, or null if it is not known to be an OID. */
  Known of(Bound value) {
    return of(List.of(value), Collections.newSetFromMap(new IdentityHashMap<>()));
  }

  private Known of(List<Bound> alternatives, Set<Bound> visited) {
    List<Known> all = new ArrayList<>();
    boolean isComplete = true;
    for (Bound value : alternatives) {
      if (!value.is(Kind.NULL) && visited.add(value)) {
        Known known = traced(value, visited);
        isComplete &= known != null && known.isComplete();
        if (known != null) {
          all.add(known);
        }
      }
    }
    if (all.size() <= 1 && isComplete) {
      return all.isEmpty() ? null : all.get(0);
    }
    return all.isEmpty() ? null : merged(all, isComplete);
  }

  private Known traced(Bound value, Set<Bound> visited) {
    Known own = sources.get(value.written());
    if (own != null) {
      return own;
    } else if (value.form() == Form.GROUP) {
      return traced(value.operand(0), visited);
    } else if (value.form() == Form.SUBQUERY && value.meaning() instanceof Subquery subquery) {
      return subquery.query().result().columns().size() == 1
          ? of(subquery.query().result().columns().get(0).lineage().values(), visited)
          : null;
    } else if (value.meaning() instanceof Reference name
        && name.column().lineage().stored() == null) {
      List<Bound> origins = name.column().lineage().values();
      if (origins.isEmpty()) {
        // The column has lost its lineage, as one of a lateral subquery does.
        return columnNames.contains(SqlNames.lower(value.name())) ? ANY : null;
      }
      Known known = of(origins, visited);
      return known != null && mayRecur ? new Known(known.oids(), false, known.isAlias()) : known;
    }
    return null;
  }

  private static Known merged(List<Known> all, boolean isComplete) {
    Set<Oid> oids = new LinkedHashSet<>();
    all.forEach(known -> oids.addAll(known.oids()));
    return new Known(oids, isComplete, all.stream().anyMatch(Known::isAlias));
  }

  /** Returns the objects of an OID, followed by all others if it may identify those. */
  Collection<Oid> oidsOf(Known known) throws StatementException, SQLException {
    return known.isComplete()
        ? known.oids()
        : merged(List.of(known, Known.of(everything.get())), true).oids();
  }

  /**
   * Returns the SQL for the number of a value, given that of the value.
   *
   * @param expected the objects that the value may name if it is not known to be an OID
   */
  String numberOf(String sql, Bound value, Collection<Oid> expected)
      throws StatementException, SQLException {
    if (value.is(Kind.INTEGER)) {
      return sql;
    }
    Known known = of(value);
    return OidForms.number(sql, known == null ? expected : oidsOf(known));
  }

  /** Returns the SQL that converts each of some compared values, or null where it can stay. */
  List<String> conversionsOf(List<Compared> values) throws StatementException, SQLException {
    List<Known> all = new ArrayList<>();
    for (Compared value : values) {
      Known known = of(value.origins(), Collections.newSetFromMap(new IdentityHashMap<>()));
      if (known != null) {
        all.add(known);
      }
    }
    Kind form = all.isEmpty() ? null : commonForm(values, all);
    List<String> conversions = new ArrayList<>(Collections.nCopies(values.size(), null));
    Collection<Oid> oids = null;
    for (int i = 0; form != null && i < values.size(); i++) {
      if (needsConversion(values.get(i), form, values.size())) {
        oids = oids != null ? oids : oidsOf(merged(all, all.stream().allMatch(Known::isComplete)));
        conversions.set(i, converted(values.get(i), form, oids));
      }
    }
    return conversions;
  }

  /** Returns INTEGER or TEXT, or null if the values can be compared as they are. */
  private static Kind commonForm(List<Compared> values, List<Known> oids) {
    for (Compared value : values) {
      if (value.isFixed()) {
        return value.type().is(Kind.INTEGER) || value.type().is(Kind.TEXT)
            ? value.type().kind()
            : null;
      }
    }
    boolean needsNumbers =
        oids.stream().anyMatch(Known::isAlias)
            || values.stream()
                .map(Compared::type)
                .anyMatch(type -> type.is(Kind.INTEGER) || isConverted(type, values.size()));
    return needsNumbers ? Kind.INTEGER : null;
  }

  private static boolean isConverted(SqlType type, int values) {
    return type.is(Kind.DYNAMIC) && values <= CONVERTED_PARAMETERS_MAX;
  }

  private static boolean needsConversion(Compared value, Kind form, int values) {
    return !value.isFixed()
        && (value.type().is(form == Kind.INTEGER ? Kind.TEXT : Kind.INTEGER)
            || isConverted(value.type(), values));
  }

  private String converted(Compared value, Kind form, Collection<Oid> oids) {
    if (form == Kind.TEXT) {
      return OidForms.name("?1", oids);
    }
    Object constant = constantOf(value.origins().get(0));
    return constant instanceof String text
        ? OidForms.constant(OidForms.numberOfText(text, oids))
        : OidForms.number("?1", oids);
  }

  /** Returns the value of a literal, or of a cast of one to an OID; or null. */
  private Object constantOf(Bound value) {
    boolean isFolded = sources.containsKey(value.written()) && value.form() == Form.CAST;
    return (isFolded ? value.operand(0) : value).literal();
  }
}
