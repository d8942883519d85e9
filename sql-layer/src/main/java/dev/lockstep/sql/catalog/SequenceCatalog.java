package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The sequences of one version of the schema. */
public final class SequenceCatalog {
  private final Map<String, Sequence> sequences = new TreeMap<>(SqlNames.ORDER);

  SequenceCatalog(List<StoredDefinition> tables) {
    List<TableModel> owners = new ArrayList<>();
    for (StoredDefinition table : tables) {
      if (SequenceUpdate.isSequence(table.sql())) {
        add(new Sequence(table.name(), null, null, false, SequenceNotes.startIn(table.sql())));
      } else if ((SqlNames.upper(table.sql()).contains("AUTOINCREMENT")
              || !SequenceNotes.ownedIn(table.sql()).isEmpty())
          && SqlParser.tryParse(table.sql()) instanceof Definition.CreateTable tree) {
        owners.add(new TableModel(new SourceText(table.sql()), tree));
      }
    }
    owners.forEach(this::addNoted);
    // A counter without a note has the name that PostgreSQL would give it.
    for (TableModel table : owners) {
      if (table.hasAutoincrement() && counterOf(table.name()) == null) {
        addCounter(unusedName(table.name(), table.rowidAlias()), table);
      }
    }
  }

  private void addNoted(TableModel table) {
    for (Definition.Column column : table.columns()) {
      for (String name : SequenceNotes.ownedIn(table.text(column.span()))) {
        Sequence known = find(name);
        if (known != null && known.table() == null) {
          add(new Sequence(known.name(), table.name(), column.name(), false, known.start()));
        } else if (known == null
            && table.hasAutoincrement()
            && column.name().equals(table.rowidAlias())) {
          addCounter(name, table);
        }
      }
    }
  }

  private void addCounter(String name, TableModel table) {
    add(
        new Sequence(
            name, table.name(), table.rowidAlias(), true, SequenceNotes.startIn(table.sql())));
  }

  private void add(Sequence sequence) {
    sequences.put(sequence.name(), sequence);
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
    return sequences.values().stream().filter(each -> each.isOwnedBy(table)).toList();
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
