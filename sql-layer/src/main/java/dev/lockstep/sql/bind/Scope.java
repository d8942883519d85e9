package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The names that an expression can use: first those of its own query, then the enclosing ones. */
final class Scope {
  private static final Set<String> ROWID = Set.of("rowid", "oid", "_rowid_");

  /** A column with the source that supplies it. */
  record Slot(Source source, Relation.Column column) {}

  private final @Nullable Scope outer;
  private final List<Source> sources = new ArrayList<>();
  private final Map<String, CommonTable> commonTables = new HashMap<>();

  /** The columns that need no qualifier. One that a join merges appears once. */
  private final List<Slot> slots = new ArrayList<>();

  /** The SQL of the columns that stand for the calls of set-returning functions. */
  private final Map<Span, Template> sets = new HashMap<>(0);

  /** The lower-case aliases of the results, apart from those that repeat a column's name. */
  private final Set<String> aliases = new HashSet<>(0);

  /** The lower-case names of the sources that PostgreSQL does not show to the present ON. */
  private Set<String> invisible = Set.of();

  /** For the body of a common table, the qualified names that it takes from enclosing queries. */
  private @Nullable List<Reference> correlations;

  private boolean hasGroupingSets;
  private boolean complete = true;
  private boolean listsStars;
  private Source results = new Source(null, Relation.UNKNOWN);
  private @Nullable Expression where;

  Scope(@Nullable Scope outer) {
    this.outer = outer;
  }

  /** Returns the scope of a statement on one table. */
  static Scope of(String alias, Relation table, @Nullable Scope outer) {
    Scope scope = new Scope(outer);
    scope.add(new Source(alias, table), List.of());
    return scope;
  }

  /** Returns the scope around the body of a common table, which collects its outer columns. */
  static Scope ofCommonTable(Scope outer, List<Reference> correlations) {
    Scope scope = new Scope(outer);
    scope.correlations = correlations;
    return scope;
  }

  static boolean isRowid(String name) {
    return ROWID.contains(SqlNames.lower(name));
  }

  @Nullable Scope outer() {
    return outer;
  }

  /** Adds an entry of FROM. The names in {@code merged} keep referring to an earlier one. */
  void add(Source source, List<String> merged) {
    sources.add(source);
    complete &= source.relation().complete();
    source.relation().columns().forEach(column -> addSlot(source, column, merged));
  }

  /** Adds a row whose columns need its name, such as {@code excluded} in an upsert. */
  void addQualified(Source source) {
    sources.add(source);
  }

  /** Adds joins in parentheses, whose columns are those of {@code group}. */
  void addNested(Source group, Scope nested, List<String> merged) {
    // The parentheses may be part of an outer join.
    Map<Source, Source> nullable = new HashMap<>();
    for (Source source : nested.sources) {
      nullable.put(source, new Source(source.alias(), source.relation().nullable()));
      sources.add(nullable.get(source));
    }
    sources.add(group);
    complete &= nested.complete;
    listsStars |= nested.listsStars;
    for (int i = 0; i < nested.slots.size(); i++) {
      Source source = nullable.getOrDefault(nested.slots.get(i).source(), group);
      addSlot(source, group.relation().columns().get(i), merged);
    }
  }

  private void addSlot(Source source, Relation.Column column, List<String> merged) {
    if (merged.isEmpty() || merged.stream().noneMatch(name -> SqlNames.same(name, column.name()))) {
      slots.add(new Slot(source, column));
    }
  }

  /** Changes the type or the source of a column that a join merges. */
  void replace(Slot old, Slot merged) {
    slots.set(slots.indexOf(old), merged);
  }

  /**
   * Moves the columns that a join has merged to the front of that join, where PostgreSQL has them.
   *
   * @param start the index of the join's first column among the {@link #slots}
   */
  void moveToFront(List<Slot> merged, int start) {
    List<Slot> join = slots.subList(start, slots.size());
    if (!join.subList(0, merged.size()).equals(merged)) {
      merged.forEach(join::remove);
      join.addAll(0, merged);
      listsStars = true;
    }
  }

  void listStars() {
    listsStars = true;
  }

  /** Whether a star must become a list, because it would not expand to the {@link #slots}. */
  boolean listsStars() {
    return listsStars;
  }

  /** Lets the later clauses use the labels of the results. */
  void setResults(Relation relation) {
    results = new Source(null, relation);
  }

  /** Notes the label of a result, which SQLite prefers to a column of an enclosing query. */
  void addAlias(String label, Expression result) {
    Expression value = result.bare();
    if (value.form() != Expression.Form.COLUMN
        || value.qualifier() != null
        || !SqlNames.same(label, value.name())) {
      aliases.add(SqlNames.lower(label));
    }
  }

  boolean hasAlias(String name) {
    return aliases.contains(SqlNames.lower(name));
  }

  /** Whether this query or an enclosing one has a result with this alias, and none a column. */
  boolean hasOnlyAlias(String name) {
    boolean hasAlias = false;
    for (Scope scope = this; scope != null; scope = scope.outer) {
      if (!scope.complete || scope.slot(null, name) != null) {
        return false;
      }
      hasAlias |= scope.hasAlias(name);
    }
    return hasAlias;
  }

  void setInvisible(Set<String> sourceNames) {
    invisible = sourceNames;
  }

  /** Notes the use of a column in the common tables that stand between it and its query. */
  void noteUse(Reference name) {
    for (Scope scope = this; scope != null && !scope.owns(name); scope = scope.outer) {
      if (scope.correlations != null) {
        scope.correlations.add(name);
      }
    }
  }

  Source results() {
    return results;
  }

  /** Lets a column stand for the call of a set-returning function in this query's results. */
  void define(Expression call, Template column) {
    sets.put(call.span(), column);
  }

  @Nullable Template columnFor(Expression call) {
    return sets.get(call.span());
  }

  /** Notes that any column can be NULL in the results. */
  void setGroupingSets(boolean arePresent) {
    hasGroupingSets = arePresent;
  }

  void setWhere(@Nullable Expression condition) {
    where = condition;
  }

  void addCommonTable(String name, CommonTable table) {
    commonTables.put(SqlNames.lower(name), table);
  }

  @Nullable CommonTable commonTable(String name) {
    CommonTable table = commonTables.get(SqlNames.lower(name));
    return table != null || outer == null ? table : outer.commonTable(name);
  }

  /** Returns the names of this scope's own common tables. */
  List<String> commonTableNames() {
    return commonTables.values().stream().map(CommonTable::name).toList();
  }

  List<Source> sources() {
    return sources;
  }

  /** Returns the columns of this query's sources of a name, or of all if the qualifier is null. */
  List<Slot> slots(@Nullable String qualifier) {
    if (qualifier == null) {
      return slots;
    }
    List<Slot> found = new ArrayList<>();
    for (Source source : sources) {
      if (source.isNamed(qualifier)) {
        source.relation().columns().forEach(column -> found.add(new Slot(source, column)));
      }
    }
    return found;
  }

  /** Returns the first of the {@link #slots} with a name. */
  @Nullable Slot slot(@Nullable String qualifier, String name) {
    for (Slot slot : slots(qualifier)) {
      if (SqlNames.same(slot.column().name(), name)) {
        return slot;
      }
    }
    return null;
  }

  /** Whether the {@link #slots} are all columns that there are. */
  boolean isComplete(@Nullable String qualifier) {
    return qualifier == null
        ? complete
        : sources.stream().allMatch(each -> !each.isNamed(qualifier) || each.relation().complete());
  }

  /** Returns the innermost source with a name. */
  @Nullable Source source(String alias) {
    for (Source source : sources) {
      if (source.isNamed(alias)) {
        return source;
      }
    }
    return outer == null ? null : outer.source(alias);
  }

  /** Whether a name refers to a column or a result of this query. */
  boolean owns(Reference name) {
    return name.source() == results
        || sources.contains(name.source())
        || slots.stream().anyMatch(slot -> slot.source() == name.source());
  }

  /** Whether a name belongs to this query or an enclosing one. */
  boolean sees(Reference name) {
    return owns(name) || (outer != null && outer.sees(name));
  }

  /**
   * As PostgreSQL does, finds a name without a qualifier among the columns of FROM, and then among
   * those of the outer queries. Returns null unless there is just one such column.
   */
  @Nullable Reference column(String name) {
    for (Scope scope = this; scope != null; scope = scope.outer) {
      List<Slot> found = scope.visibleSlots(name);
      if (!found.isEmpty()) {
        Slot slot = found.get(0);
        return found.stream().allMatch(each -> each.source() == slot.source())
            ? new Reference(
                slot.source(), slot.column(), isNotNull(null, slot.column()), scope != this)
            : null;
      } else if (!scope.complete) {
        return null;
      }
    }
    return null;
  }

  private List<Slot> visibleSlots(String name) {
    List<Slot> found = new ArrayList<>(1);
    boolean hasInvisible = false;
    for (Slot slot : slots) {
      if (SqlNames.same(slot.column().name(), name)) {
        hasInvisible |= isInvisible(slot.source());
        if (!isInvisible(slot.source())) {
          found.add(slot);
        }
      }
    }
    // A later RIGHT JOIN with USING may have replaced the slot of a visible source.
    for (Source source : found.isEmpty() && hasInvisible ? sources : List.<Source>of()) {
      Relation.Column column = source.relation().column(name);
      if (column != null && source.alias() != null && !isInvisible(source)) {
        found.add(new Slot(source, column));
      }
    }
    return found;
  }

  private boolean isInvisible(Source source) {
    String alias = source.alias();
    return alias != null && invisible.contains(SqlNames.lower(alias));
  }

  /**
   * Whether SQLite may find something else before a {@link #column}: an alias, a rowid, a source
   * that ON cannot see, or whatever surrounds the use of a common table.
   */
  boolean mayHide(Reference column) {
    String name = column.column().name();
    if (!invisible.isEmpty()
        && slots.stream()
            .anyMatch(
                slot -> isInvisible(slot.source()) && SqlNames.same(slot.column().name(), name))) {
      return true;
    }
    return outer != null
        && !owns(column)
        && (correlations != null
            || hasAlias(name)
            || (isRowid(name) && !sources.isEmpty())
            || outer.mayHide(column));
  }

  /** Whether SQLite finds a column under the name of its source. */
  boolean findsQualified(Reference column) {
    String table = column.source().alias();
    Reference found = table == null ? null : resolve(table, column.column().name());
    return found != null && found.source() == column.source();
  }

  /** As SQLite does, tries the columns of FROM, the rowid, the results, and then outer queries. */
  @Nullable Reference resolve(@Nullable String qualifier, String name) {
    for (Scope scope = this; scope != null; scope = scope.outer) {
      Slot slot = scope.find(qualifier, name);
      if (slot != null) {
        return new Reference(
            slot.source(), slot.column(), isNotNull(qualifier, slot.column()), scope != this);
      }
    }
    return null;
  }

  /** Takes an unknown name for a column of a source whose columns are unknown, if there is one. */
  @Nullable Reference assume(@Nullable String qualifier, String name) {
    for (Scope scope = this; scope != null; scope = scope.outer) {
      for (Source source : scope.sources) {
        if (!source.relation().complete() && (qualifier == null || source.isNamed(qualifier))) {
          Relation.Column column = new Relation.Column(name, SqlType.DYNAMIC);
          return new Reference(source, column, isNotNull(qualifier, column), scope != this);
        }
      }
    }
    return null;
  }

  /** Whether several sources of the query that a name belongs to have such a column. */
  boolean isAmbiguous(@Nullable String qualifier, String name) {
    Source first = null;
    for (Slot slot : slots) {
      if (SqlNames.same(slot.column().name(), name)
          && (qualifier == null || slot.source().isNamed(qualifier))) {
        if (first != null && first != slot.source()) {
          return true;
        }
        first = slot.source();
      }
    }
    return first == null
        && outer != null
        && complete
        && find(qualifier, name) == null
        && outer.isAmbiguous(qualifier, name);
  }

  private @Nullable Slot find(@Nullable String qualifier, String name) {
    Slot slot = slot(qualifier, name);
    if (slot == null && isRowid(name)) {
      slot = rowid(qualifier, name);
    }
    Relation.Column result =
        slot == null && qualifier == null ? results.relation().column(name) : null;
    return result == null ? slot : new Slot(results, result);
  }

  private @Nullable Slot rowid(@Nullable String qualifier, String name) {
    List<Slot> columns = slots(qualifier);
    // Only an outer join makes a rowid NULL, and then all other columns are nullable too.
    boolean notNull =
        (qualifier != null || sources.size() == 1)
            && columns.stream().anyMatch(slot -> slot.column().notNull());
    return columns.isEmpty()
        ? null
        : new Slot(
            columns.get(0).source(),
            new Relation.Column(name, SqlType.BIGINT).withNotNull(notNull));
  }

  /** Whether a constraint or the WHERE clause keeps a column from being NULL. */
  boolean isNotNull(@Nullable String qualifier, Relation.Column column) {
    return !hasGroupingSets
        && (column.notNull()
            || (where != null && StrictConditions.excludeNull(where, qualifier, column.name())));
  }
}
