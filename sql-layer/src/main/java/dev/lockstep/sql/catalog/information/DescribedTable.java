package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.MaterializedView;
import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.ViewOption;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A table or view. Its stored form says what exists, and its written text how that is spelled. */
final class DescribedTable {
  private final SchemaObject object;

  private final StoredDefinition stored;
  private final ParsedStatement written;

  /** The names that the text has in double quotes, by their lower-case forms. */
  private final Map<String, String> quoted = new HashMap<>();

  private final String name;

  private final Oid oid;

  /** Null unless this is the table of a materialized view. */
  private final MaterializedView materialized;

  DescribedTable(SchemaObject object, MaterializedView materialized, Naming naming) {
    this.materialized = materialized;
    this.object = object;
    this.stored = object.stored();
    this.written = parse(object);
    Words words = Words.of(written.sql());
    for (int i = 0; i < words.size(); i++) {
      if (words.text(i, i + 1).startsWith("\"")) {
        quoted.put(SqlNames.lower(words.unquoted(i)), words.unquoted(i));
      }
    }
    if (object.writtenText() != null && written.tree() instanceof Definition.CreateTable table) {
      // In role "Role", the quotes are the type's.
      table.columns().stream()
          .filter(column -> !text(column.span()).startsWith("\""))
          .forEach(column -> quoted.remove(SqlNames.lower(column.name())));
    }
    this.name =
        written.sql().contains(SqlNames.quoted(stored.name()))
            ? stored.name()
            : SqlNames.lower(stored.name());
    this.oid = naming.oid(Space.RELATION, object.oid(), name);
  }

  /** Returns the tree of the written text, or else of the stored form. */
  static ParsedStatement parse(SchemaObject object) {
    ParsedStatement parsed = object.parsedWritten();
    parsed = parsed == null ? object.parsedStored() : parsed;
    return Objects.requireNonNull(parsed, () -> "cannot read " + object.stored().label());
  }

  /** Returns the stored name, in the letter case that PostgreSQL would show. */
  String name() {
    return name;
  }

  Oid oid() {
    return oid;
  }

  /** Returns the OID of the rule that, in PostgreSQL, holds a view's query. */
  Oid ruleOid() {
    return oid.part(Oid.RULE, "._RETURN");
  }

  /** Returns the stored name that something of this table has, such as a constraint. */
  String sibling(String other) {
    return QualifiedName.beside(name, QualifiedName.localPart(other));
  }

  /** Returns a name of this definition as PostgreSQL has it: in lower case, unless it is quoted. */
  String folded(String identifier) {
    return quoted.getOrDefault(SqlNames.lower(identifier), SqlNames.lower(identifier));
  }

  boolean isOrdinary() {
    return object.kind() == SchemaObject.Kind.TABLE;
  }

  boolean mayOwnSequences() {
    return object.counterColumn() != null || !object.sequencesByColumn().isEmpty();
  }

  boolean isView() {
    return written.tree() instanceof Definition.CreateView;
  }

  /** Returns the options of a view, or null if there are none. */
  List<String> options() {
    List<ViewOption> options = object.viewOptions().all();
    return options.isEmpty() ? null : options.stream().map(ViewOption::text).toList();
  }

  boolean isMaterialized() {
    return materialized != null;
  }

  boolean isPopulated() {
    return materialized == null || materialized.isPopulated();
  }

  /** Returns PostgreSQL's letter for the kind of relation. */
  String kind() {
    return isMaterialized() ? "m" : isView() ? "v" : "r";
  }

  /** Returns the query of a view, which may be materialized. */
  String query() {
    ParsedStatement view = viewWithQuery();
    return ((Definition.CreateView) view.tree()).query().span().in(view.sql());
  }

  private ParsedStatement viewWithQuery() {
    return isMaterialized() ? parse(materialized.query()) : written;
  }

  /** Returns the names in the FROM clauses of a view. */
  Set<String> sources() {
    Set<String> names = new TreeSet<>(SqlNames.ORDER);
    Set<String> commonTables = new TreeSet<>(SqlNames.ORDER);
    new TreeWalker<RuntimeException>() {
      @Override
      protected void commonTable(QueryTree.CommonTable table) {
        commonTables.add(table.name());
        super.commonTable(table);
      }

      @Override
      protected void join(QueryTree.Join join) {
        if (join.source() instanceof QueryTree.Named named) {
          names.add(named.name());
        }
        super.join(join);
      }
    }.statement(viewWithQuery().tree());
    names.removeAll(commonTables);
    return names;
  }

  /** Returns the numbers of a table's columns, from 1. A name of no column gets 0. */
  List<Integer> positions(List<String> names) {
    List<String> all =
        written.tree() instanceof Definition.CreateTable table
            ? table.columns().stream().map(column -> SqlNames.lower(column.name())).toList()
            : List.of();
    return names.stream().map(wanted -> all.indexOf(SqlNames.lower(wanted)) + 1).toList();
  }

  /** Returns columns as a list in SQL. */
  String spelled(List<String> columns) {
    return columns.stream()
        .map(this::folded)
        .map(Sequence::spelled)
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the text of COMMENT ON, or null.
   *
   * @param column null for the table or view itself
   */
  String comment(String column) {
    return column == null ? object.comment() : object.comment(column);
  }

  String text(Span span) {
    return span.in(written.sql());
  }

  /** Returns the written definition of a column. Views and virtual tables have none. */
  Optional<Definition.Column> column(String wanted) {
    return written.tree() instanceof Definition.CreateTable table
        ? table.columns().stream()
            .filter(column -> SqlNames.same(column.name(), wanted))
            .findFirst()
        : Optional.empty();
  }

  /** Returns the constraints that stand in the table's definition. */
  List<DescribedConstraint> constraints() {
    if (!(written.tree() instanceof Definition.CreateTable)) {
      return List.of();
    }
    ConstraintNames names = new ConstraintNames(object.table());
    List<TableModel.Clause> clauses = names.constraints();
    List<Long> numbers =
        Oid.ofConstraints(
            oid.number(),
            clauses.stream()
                .map(each -> each.kind().name() + positions(names.columnsOf(each)))
                .toList());
    List<DescribedConstraint> all = new ArrayList<>();
    for (TableModel.Clause each : clauses) {
      List<String> columns = names.columnsOf(each);
      String own = GeneratedNames.clipped(foldedConstraint(names.of(each), columns));
      long number = numbers.get(all.size());
      all.add(
          new DescribedConstraint(
              this,
              own,
              each.rule(),
              columns,
              number,
              number + 1,
              object.table().text(each.span())));
    }
    return all;
  }

  /** A generated name has the case of the table and columns of which it is made. */
  private String foldedConstraint(String constraint, List<String> columns) {
    String result = folded(constraint);
    if (!written.sql().contains(constraint)) {
      String columnPart = columns.stream().map(this::folded).collect(Collectors.joining("_"));
      String table = QualifiedName.localPart(name);
      for (String start : List.of(table + "_", table + "_" + columnPart)) {
        if (result.regionMatches(true, 0, start, 0, start.length())) {
          result = start + result.substring(start.length());
        }
      }
    }
    return result;
  }

  /** Returns the condition of a check, as it was written if that is known. */
  String condition(String check) {
    TableModel asWritten =
        new TableModel(new SourceText(written.sql()), (Definition.CreateTable) written.tree());
    for (TableModel table : List.of(asWritten, object.table())) {
      TableModel.Clause clause = new ConstraintNames(table).find(check);
      if (clause != null && clause.rule() instanceof Constraint.Check found) {
        return table.text(found.condition().span());
      }
    }
    return "";
  }
}
