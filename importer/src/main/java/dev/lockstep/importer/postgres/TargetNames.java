package dev.lockstep.importer.postgres;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what the objects of a dump are called in the target, and writes statements with these
 * names. Two names that differ only in case cannot both stay, so one gets a number.
 */
final class TargetNames {
  private static final String RENAMED = "renamed, because names ignore case";

  /** What may follow a table in a query and is no alias. */
  private static final String[] NO_ALIAS =
      ("JOIN LEFT RIGHT FULL CROSS INNER NATURAL ON USING WHERE GROUP ORDER HAVING WINDOW LIMIT"
              + " OFFSET FETCH FOR UNION INTERSECT EXCEPT WITH TABLESAMPLE , )")
          .split(" ");

  private static final List<String> BEFORE_TABLE =
      List.of("TABLE", "ONLY", "ON", "REFERENCES", "INTO", "VIEW");

  /** The names of tables, sequences, views, indexes and types. */
  private final Map<DumpName, QualifiedName> objects = new HashMap<>();

  private final Map<DumpName, QualifiedName> routines = new HashMap<>();

  /** The stored names of what the target has, in lower case. */
  private final Set<String> present;

  TargetNames(DumpOutline outline, Set<String> present, ImportReport report)
      throws ImportException {

    this.present = present;
    Set<String> taken = new HashSet<>();
    List<DumpName> relations = namesOf(outline.definitions(), "table|sequence");
    outline.tables.values().stream()
        .map(table -> table.serialSequence)
        .filter(Objects::nonNull)
        .forEach(relations::add);
    assign(relations, objects, taken, report);
    assign(namesOf(outline.afterRows, ".*view"), objects, taken, report);
    List<DumpDefinition> indexes = new ArrayList<>(outline.afterRows);
    outline.tables.values().forEach(table -> indexes.addAll(table.indexes));
    assign(namesOf(indexes, "index"), objects, taken, report);
    assign(namesOf(outline.beforeRows, "type|domain|collation"), objects, new HashSet<>(), report);
    assign(List.copyOf(outline.routines.keySet()), routines, new HashSet<>(), report);
    for (DumpName table : outline.otherTables) {
      addExisting(table);
    }
  }

  private static List<DumpName> namesOf(List<DumpDefinition> definitions, String kinds) {
    return definitions.stream()
        .filter(each -> each.name() != null && each.kind().matches(kinds))
        .map(DumpDefinition::name)
        .distinct()
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static void assign(
      List<DumpName> names,
      Map<DumpName, QualifiedName> into,
      Set<String> taken,
      ImportReport report) {
    for (DumpName name : names) {
      QualifiedName free = unchanged(name);
      for (int number = 2; !taken.add(SqlNames.lower(free.stored())); number++) {
        free = free.sibling(name.name() + "_" + number);
      }
      into.put(name, free);
      if (!free.name().equals(name.name())) {
        report.changed(RENAMED, name + " to " + free);
      }
    }
  }

  private void addExisting(DumpName table) throws ImportException {
    QualifiedName name = of(table);
    if (!objects.containsKey(table) && !isPresent(name)) {
      throw new ImportException(
          "no such table: "
              + table
              + " (if it is a partition, use 'pg_dump --load-via-partition-root'); nothing was"
              + " imported");
    }
    objects.put(table, name);
  }

  private static QualifiedName unchanged(DumpName name) {
    return new QualifiedName(name.schema(), name.name());
  }

  boolean isPresent(QualifiedName name) {
    return present.contains(SqlNames.lower(name.stored()));
  }

  /** Returns the name of an object. One that the dump lacks may come from an earlier import. */
  QualifiedName of(DumpName name) {
    return objects.getOrDefault(name, unchanged(name));
  }

  QualifiedName ofRoutine(DumpName name) {
    return routines.getOrDefault(name, unchanged(name));
  }

  /** Returns the objects whose names change. */
  List<DumpName> renamed() {
    return Stream.concat(objects.entrySet().stream(), routines.entrySet().stream())
        .filter(each -> !each.getKey().name().equals(each.getValue().name()))
        .map(Map.Entry::getKey)
        .toList();
  }

  static String sql(QualifiedName name) {
    return name.isInPublic() ? ImportSql.quoted(name.name()) : name.quoted();
  }

  /** Returns a statement, or a part of one, with the target's names. */
  String sql(DumpTokens statement) {
    DumpTokens in = DumpSpellings.undo(statement);
    boolean isView = in.isAt("CREATE") && in.copy().until("AS", "(").contains("VIEW");
    List<DumpToken> out = new ArrayList<>();
    while (!in.isEnd()) {
      DumpToken previous = out.isEmpty() ? DumpToken.NULL : out.get(out.size() - 1);
      if (in.peek().isName() && in.peek(1).is(".") && in.peek(2).isName() && !previous.is(".")) {
        copyQualified(in, previous, isView, out);
      } else if (in.peek().isName() && in.peek(1).is("ON") && previous.is("INDEX")) {
        DumpToken index = in.take();
        DumpTokens table = in.copy();
        table.skip("ON");
        table.skip("ONLY");
        String schema = table.foldedName().withDefaultSchema("public").schema();
        out.add(renamed(index, of(new DumpName(schema, index.folded()))));
      } else {
        DumpToken token = in.take();
        out.add(namesRelation(token, out, in) ? relationString(token) : token);
      }
    }
    return DumpTokens.of(out).toString();
  }

  private void copyQualified(
      DumpTokens in, DumpToken previous, boolean isView, List<DumpToken> out) {
    DumpToken schema = in.take();
    in.take();
    DumpToken local = in.take();
    DumpName name = new DumpName(schema.folded(), local.folded());
    boolean isCall = in.isAt("(") && BEFORE_TABLE.stream().noneMatch(previous::is);
    QualifiedName target = isCall && routines.containsKey(name) ? ofRoutine(name) : of(name);
    out.addAll(List.of(schema, DumpToken.DOT, renamed(local, target)));
    boolean isSource = Stream.of("FROM", "JOIN", "ONLY", ",", "(").anyMatch(previous::is);
    if (isView
        && isSource
        && !target.name().equals(name.name())
        && (in.isEnd() || in.isAt(NO_ALIAS))) {
      out.add(local.withSpace(true));
    }
  }

  private static DumpToken renamed(DumpToken token, QualifiedName target) {
    return token.folded().equals(target.name())
        ? token
        : DumpToken.name(target.name(), token.followsSpace());
  }

  /** Whether a token is a string that names a sequence or table, as in {@code nextval('s')}. */
  static boolean namesRelation(DumpToken token, List<DumpToken> before, DumpTokens after) {
    return token.type() == DumpToken.Type.STRING
        && (after.isAt("::") && after.peek(1).is("regclass")
            || before.size() > 1
                && Stream.of("nextval", "setval", "currval", "pg_get_serial_sequence")
                    .anyMatch(before.get(before.size() - 2)::is));
  }

  private DumpToken relationString(DumpToken string) {
    QualifiedName target = of(DumpName.parse(string.text()).withDefaultSchema("public"));
    return DumpToken.string(new DumpName(target.schema(), target.name()).sql())
        .withSpace(string.followsSpace());
  }
}
