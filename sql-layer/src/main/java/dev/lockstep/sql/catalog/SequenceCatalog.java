package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The sequences of one version of the schema. */
public final class SequenceCatalog {
  private final Map<String, Sequence> sequences = new TreeMap<>(SqlNames.ORDER);

  /** The owned sequences, by the lower-case name of their table and by their own. */
  private final Map<String, Map<String, Sequence>> byTable = new HashMap<>();

  /**
   * Takes tables and sequences. Where two could have one name, the order of their names decides.
   */
  SequenceCatalog(List<SchemaObject> objects) {
    List<SchemaObject> tables = new ArrayList<>();
    for (SchemaObject object : objects) {
      if (object.kind() == SchemaObject.Kind.SEQUENCE) {
        add(new Sequence(object.name(), null, null, false, object.start(), object.limits()));
      } else {
        tables.add(object);
      }
    }
    tables.sort(Comparator.comparing(SchemaObject::name));
    tables.forEach(this::addOwned);
    // A counter without a name of its own has the one that PostgreSQL would give it.
    for (SchemaObject table : tables) {
      if (table.counterColumn() != null && counterOf(table.name()) == null) {
        addCounter(unusedName(table.name(), table.counterColumn()), table);
      }
    }
  }

  private void addOwned(SchemaObject table) {
    for (Map.Entry<String, List<String>> owned : table.sequencesByColumn().entrySet()) {
      String column = owned.getKey();
      for (String name : owned.getValue()) {
        Sequence known = find(name);
        if (known != null && known.table() == null) {
          add(
              new Sequence(
                  known.name(), table.name(), column, false, known.start(), known.limits()));
        } else if (known == null && column.equals(table.counterColumn())) {
          addCounter(name, table);
        }
      }
    }
  }

  private void addCounter(String name, SchemaObject table) {
    add(new Sequence(name, table.name(), table.counterColumn(), true, table.start()));
  }

  private void add(Sequence sequence) {
    sequences.put(sequence.name(), sequence);
    if (sequence.table() != null) {
      byTable
          .computeIfAbsent(SqlNames.lower(sequence.table()), table -> new TreeMap<>(SqlNames.ORDER))
          .put(sequence.name(), sequence);
    }
  }

  /** Returns the sequences in the order of their names. */
  public List<Sequence> all() {
    return List.copyOf(sequences.values());
  }

  /** Returns a sequence, or null. */
  public Sequence find(String name) {
    return sequences.get(name);
  }

  public List<Sequence> ownedBy(String table) {
    return List.copyOf(byTable.getOrDefault(SqlNames.lower(table), Map.of()).values());
  }

  /** Returns the sequence that a column owns, or null. */
  public Sequence ownedBy(String table, String column) {
    return ownedBy(table).stream()
        .filter(each -> SqlNames.same(column, each.column()))
        .findFirst()
        .orElse(null);
  }

  /** Returns the table's AUTOINCREMENT counter, or null. */
  public Sequence counterOf(String table) {
    return ownedBy(table).stream().filter(Sequence::isCounter).findFirst().orElse(null);
  }

  /** Returns PostgreSQL's name for a column's new sequence. */
  public String unusedName(String table, String column) {
    String name = GeneratedNames.of(table, List.of(column), "seq", 0);
    for (int i = 1; sequences.containsKey(name); i++) {
      name = GeneratedNames.of(table, List.of(column), "seq", i);
    }
    return name;
  }
}
