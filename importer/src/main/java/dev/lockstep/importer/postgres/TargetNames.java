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
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what the objects of a dump are called in the target, and writes statements with these
 * names. Unless schemas are kept, an object loses its schema, and gets it as a prefix where two
 * names would be the same.
 */
final class TargetNames {
  private static final String RENAMED = "renamed, because names have no schema and ignore case";

  /** What may follow a table in a query and is no alias. */
  private static final String[] NO_ALIAS =
      ("JOIN LEFT RIGHT FULL CROSS INNER NATURAL ON USING WHERE GROUP ORDER HAVING WINDOW LIMIT"
              + " OFFSET FETCH FOR UNION INTERSECT EXCEPT WITH TABLESAMPLE , )")
          .split(" ");

  private static final List<String> BEFORE_TABLE =
      List.of("TABLE", "ONLY", "ON", "REFERENCES", "INTO", "VIEW");

  private final boolean keepsSchemas;
  private final Set<String> schemas = new TreeSet<>();

  /** The names of tables, sequences, views, indexes and types. */
  private final Map<DumpName, QualifiedName> objects = new HashMap<>();

  private final Map<DumpName, QualifiedName> routines = new HashMap<>();

  /** The stored names of what the target has, in lower case. */
  private final Set<String> present;

  TargetNames(DumpOutline outline, boolean keepsSchemas, Set<String> present, ImportReport report)
      throws ImportException {
    this.keepsSchemas = keepsSchemas;
    this.present = present;
    Set<String> taken = new HashSet<>();
    List<DumpName> relations = namesOf(outline.definitions(), "table|sequence");
    outline.tables.values().stream()
        .map(table -> table.serialSequence)
        .filter(Objects::nonNull)
        .forEach(relations::add);
    assignByUse(relations, objects, taken, report);
    assignByUse(namesOf(outline.afterRows, ".*view"), objects, taken, report);
    List<DumpDefinition> indexes = new ArrayList<>(outline.afterRows);
    outline.tables.values().forEach(table -> indexes.addAll(table.indexes));
    for (DumpName index : namesOf(indexes, "index")) {
      assign(index, index.name(), objects, taken, report);
    }
    Set<String> types = new HashSet<>();
    for (DumpName type : namesOf(outline.beforeRows, "type|domain|collation")) {
      boolean isTaken = types.contains(key(type, type.name()));
      assign(type, (isTaken ? type.schema() + "_" : "") + type.name(), objects, types, report);
    }
    assignByUse(List.copyOf(outline.routines.keySet()), routines, new HashSet<>(), report);
    for (DumpName table : outline.otherTables) {
      addExisting(table);
    }
    namesOf(outline.beforeRows, "schema").forEach(schema -> schemas.add(schema.name()));
    Stream.concat(objects.keySet().stream(), routines.keySet().stream())
        .forEach(name -> schemas.add(name.schema()));
    schemas.remove("public");
  }

  private static List<DumpName> namesOf(List<DumpDefinition> definitions, String kinds) {
    return definitions.stream()
        .filter(each -> each.name() != null && each.kind().matches(kinds))
        .map(DumpDefinition::name)
        .distinct()
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /** Lets an object keep its name if no other has it, or if it is in the default schema. */
  private void assignByUse(
      List<DumpName> names,
      Map<DumpName, QualifiedName> into,
      Set<String> taken,
      ImportReport report) {
    Map<String, Long> uses =
        names.stream()
            .collect(Collectors.groupingBy(name -> key(name, name.name()), Collectors.counting()));
    List<DumpName> colliding = new ArrayList<>();
    for (DumpName name : names) {
      String key = key(name, name.name());
      if ((uses.get(key) == 1 || name.isInDefaultSchema()) && !taken.contains(key)) {
        assign(name, name.name(), into, taken, report);
      } else {
        colliding.add(name);
      }
    }
    for (DumpName name : colliding) {
      String wanted = keepsSchemas ? name.name() : name.toString().replace('.', '_');
      assign(name, wanted, into, taken, report);
    }
  }

  private void assign(
      DumpName name,
      String wanted,
      Map<DumpName, QualifiedName> into,
      Set<String> taken,
      ImportReport report) {
    String free = wanted;
    for (int number = 2; !taken.add(key(name, free)); number++) {
      free = wanted + "_" + number;
    }
    into.put(name, beside(name, free));
    if (!free.equals(name.name())) {
      report.changed(RENAMED, name + " to " + into.get(name));
    }
  }

  private void addExisting(DumpName table) throws ImportException {
    QualifiedName name = of(table);
    boolean isUsed = !objects.containsKey(table) && objects.containsValue(name);
    if (!objects.containsKey(table) && (isUsed || !isPresent(name))) {
      throw new ImportException(
          "no such table: %s (%s); nothing was imported"
              .formatted(
                  table,
                  isUsed
                      ? "two schemas have such a table; create one of them as SCHEMA_"
                          + table.name()
                      : "if it is a partition, use 'pg_dump --load-via-partition-root'"));
    }
    objects.put(table, name);
  }

  private QualifiedName beside(DumpName name, String localName) {
    return new QualifiedName(keepsSchemas ? name.schema() : QualifiedName.PUBLIC, localName);
  }

  private String key(DumpName name, String localName) {
    return SqlNames.lower(beside(name, localName).stored());
  }

  boolean keepsSchemas() {
    return keepsSchemas;
  }

  /** Returns the dump's schemas other than public. */
  Set<String> schemas() {
    return schemas;
  }

  boolean isPresent(QualifiedName name) {
    return present.contains(SqlNames.lower(name.stored()));
  }

  /** Returns the name of an object. One that the dump lacks may come from an earlier import. */
  QualifiedName of(DumpName name) {
    QualifiedName prefixed = beside(name, name.schema() + "_" + name.name());
    return objects.getOrDefault(
        name, !keepsSchemas && isPresent(prefixed) ? prefixed : beside(name, name.name()));
  }

  QualifiedName ofRoutine(DumpName name) {
    return routines.getOrDefault(name, beside(name, name.name()));
  }

  /** Returns the objects whose names change by more than their schemas. */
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
    // In a query, the qualifier may also be a table that has the name of a schema.
    boolean isObject =
        objects.containsKey(name)
            || (isCall || previous.is("::") || !isView) && schemas.contains(name.schema())
            || name.isInDefaultSchema();
    QualifiedName target = isCall && routines.containsKey(name) ? ofRoutine(name) : of(name);
    if (!isObject) {
      out.addAll(List.of(schema, DumpToken.DOT, local));
    } else if (keepsSchemas) {
      out.addAll(List.of(schema, DumpToken.DOT, renamed(local, target)));
    } else {
      out.add(renamed(local, target).withSpace(schema.followsSpace()));
    }
    boolean isSource = Stream.of("FROM", "JOIN", "ONLY", ",", "(").anyMatch(previous::is);
    if (isView
        && isObject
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
