package dev.lockstep.cli.dump;

import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.DumpWriter;
import dev.lockstep.importer.shared.Counter;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SequenceLimits;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Writes the sequences of a database in the standard mode. That of an identity column or a serial
 * primary key comes with its table. Any other is a statement of its own, as in {@code pg_dump}.
 */
final class Sequences {
  private static final String OWNERS =
      "SELECT objid::regclass::text, refobjid::regclass::text, refobjsubid FROM pg_depend WHERE"
          + " deptype IN ('a', 'i')";

  /**
   * A sequence, with PostgreSQL's name.
   *
   * @param isCounter whether it is the AUTOINCREMENT counter of its table
   * @param identity null unless an identity column owns the sequence
   */
  record Sequence(
      String name,
      long start,
      long increment,
      long next,
      boolean isCounter,
      Constraint.Identity identity,
      SequenceLimits limits) {
    boolean isSerial() {
      return isCounter && identity == null;
    }

    boolean comesWithTable() {
      return isCounter || identity != null;
    }

    String identityClause() {
      return "GENERATED %s AS IDENTITY%s"
          .formatted(
              identity.generation() == Constraint.Generation.ALWAYS ? "ALWAYS" : "BY DEFAULT",
              options().isEmpty() ? "" : " (" + options().strip() + ")");
    }

    String options() {
      return (start == 1 && increment > 0 && !hasOwnLimits() ? "" : " START WITH " + start)
          + (increment == 1 ? "" : " INCREMENT BY " + increment)
          + (hasOwnLimits() ? " " + limits.options() : "");
    }

    private boolean hasOwnLimits() {
      return limits.areEnforced()
          || (limits.descends() == (increment < 0)
              && limits.contain(next)
              && !limits.equals(SequenceLimits.widest(start, increment < 0)));
    }

    /** Returns the last arguments of {@code setval}. It takes no number beyond the limits. */
    String position() {
      return hasOwnLimits() && !limits.contain(next)
          ? (next - increment) + ", true"
          : next + ", false";
    }

    /** Returns the option that PostgreSQL needs for numbers beyond its usual range, if any. */
    String range() {
      if (hasOwnLimits()) {
        return "";
      } else if (increment > 0) {
        return Math.min(start, next) < 1 ? " MINVALUE " + Math.min(start, next) : "";
      }
      return Math.max(start, next) > -1 ? " MAXVALUE " + Math.max(start, next) : "";
    }
  }

  private record Owner(String table, int position) {}

  private final Snapshot snapshot;
  private final DumpedSchema schema;
  private final DumpWriter out;
  private final Map<String, Sequence> sequences = new TreeMap<>(SqlNames.ORDER);
  private final Map<Owner, Sequence> owned = new HashMap<>();
  private final Map<String, Set<String>> drawnByDefaults = new TreeMap<>(SqlNames.ORDER);

  /** The names of the sequences that exist at this point of the script. */
  private final Set<String> existing = new TreeSet<>(SqlNames.ORDER);

  Sequences(Snapshot snapshot, DumpedSchema schema, DumpWriter out) {
    this.snapshot = snapshot;
    this.schema = schema;
    this.out = out;
  }

  /** Returns the AUTOINCREMENT counters, in either SQL mode. */
  static List<Counter> counters(Snapshot snapshot, DumpedSchema schema) throws SQLException {
    List<Counter> counters = new ArrayList<>();
    for (DumpedObject table : schema.all(SchemaObject.Kind.TABLE)) {
      Words words = Words.of(table.stored());
      if (words.contains(new Words.Range(0, words.size()), "AUTOINCREMENT")) {
        // Whoever may read a table may read its counter, but not all counters at once.
        counters.addAll(
            snapshot.list(
                "SELECT CAST(seq AS BIGINT) FROM sqlite_sequence WHERE name = "
                    + Words.string(table.name()),
                row -> new Counter(table.name(), row.getLong(1))));
      }
    }
    return counters;
  }

  /** Returns the column's clause GENERATED AS IDENTITY, or null. */
  static Constraint.Identity identityOf(DumpedTable.Column column) {
    return column.written().constraints().stream()
        .map(Constraint::rule)
        .filter(Constraint.Identity.class::isInstance)
        .map(Constraint.Identity.class::cast)
        .findFirst()
        .orElse(null);
  }

  /** Returns the sequence that a column owns, or null. */
  Sequence ownedBy(DumpedTable table, DumpedTable.Column column) {
    return owned.get(new Owner(SqlNames.lower(table.name()), table.columns().indexOf(column) + 1));
  }

  /** Gives the sequence in a stored default such as {@code nextval('s')} its name in the dump. */
  String inPostgres(String storedDefault) {
    Words words = Words.of(storedDefault);
    Sequence sequence =
        words.are(0, "nextval") && words.size() == 4
            ? sequences.get(NextValueFunction.sequence(words.unquoted(2)))
            : null;
    return sequence == null ? "(" + storedDefault + ")" : "nextval(" + literal(sequence) + ")";
  }

  /** Reads all sequences, and writes those that come with no table. */
  void writeDefinitions(Collection<DumpedTable> tables) throws IOException, SQLException {
    read(tables);
    for (Sequence sequence : sequences.values()) {
      if (!sequence.comesWithTable()) {
        String create = "CREATE SEQUENCE " + SqlNames.quoted(sequence.name()) + sequence.options();
        if (sequence.range().isEmpty()) {
          out.statement(Audience.BOTH, create);
        } else {
          out.statement(Audience.POSTGRESQL, create + sequence.range());
          out.statement(Audience.LOCKSTEP, create);
        }
        existing.add(sequence.name());
      }
    }
  }

  private void read(Collection<DumpedTable> tables) throws SQLException {
    Map<String, Owner> owners = new TreeMap<>(SqlNames.ORDER);
    snapshot
        .list(
            OWNERS,
            row ->
                Map.entry(
                    schema.stored(row.getString(1)),
                    new Owner(SqlNames.lower(schema.stored(row.getString(2))), row.getInt(3))))
        .forEach(entry -> owners.put(entry.getKey(), entry.getValue()));
    Map<String, Long> counters = new TreeMap<>(SqlNames.ORDER);
    counters(snapshot, schema).forEach(counter -> counters.put(counter.table(), counter.last()));
    Map<String, DumpedTable> byName = new TreeMap<>(SqlNames.ORDER);
    tables.forEach(table -> byName.put(table.name(), table));
    for (Map.Entry<String, Long> each :
        snapshot.list(
            "SELECT sequencename, start_value, schemaname FROM pg_sequences",
            row -> Map.entry(schema.stored(row.getString(3), row.getString(1)), row.getLong(2)))) {
      Owner owner = owners.get(each.getKey());
      DumpedTable table = owner == null ? null : byName.get(owner.table());
      DumpedTable.Column column = table == null ? null : table.columns().get(owner.position() - 1);
      DumpedObject object = schema.relation(each.getKey());
      Sequence sequence = null;
      if (object != null && object.kind() == SchemaObject.Kind.SEQUENCE) {
        sequence = readTable(object, each.getValue(), column == null ? null : identityOf(column));
      } else if (table != null) {
        long last = Math.max(counters.getOrDefault(table.name(), 0L), greatestKey(table, column));
        String usual = usualName(table, column, 0);
        String name = SqlNames.same(usual, each.getKey()) ? usual : each.getKey();
        sequence =
            new Sequence(
                name,
                each.getValue(),
                1,
                last + 1,
                true,
                identityOf(column),
                SequenceLimits.widest(each.getValue(), false));
      }
      if (sequence != null) {
        sequences.put(sequence.name(), sequence);
        owned.put(owner, sequence);
      }
    }
    for (DumpedObject each : schema.all(SchemaObject.Kind.SEQUENCE)) {
      if (!sequences.containsKey(each.name())) {
        throw new SQLException(
            "permission denied for sequence " + QualifiedName.inMessage(each.name()),
            SqlState.INSUFFICIENT_PRIVILEGE.code());
      }
    }
    tables.forEach(this::noteDefaults);
  }

  private void noteDefaults(DumpedTable table) {
    Set<String> used = new TreeSet<>(SqlNames.ORDER);
    for (DumpedTable.Column column : table.columns()) {
      Sequence sequence = ownedBy(table, column);
      if (sequence != null && sequence.isSerial()) {
        used.add(sequence.name());
      }
    }
    Words words = Words.of(schema.relation(table.name()).stored());
    for (int i = 0; i + 2 < words.size(); i++) {
      Sequence sequence =
          words.are(i, "nextval") && words.is(i + 2, SqlToken.Type.STRING)
              ? sequences.get(NextValueFunction.sequence(words.unquoted(i + 2)))
              : null;
      if (sequence != null && sequence.identity() == null) {
        used.add(sequence.name());
      }
    }
    drawnByDefaults.put(table.name(), used);
  }

  /** Returns, by table, the sequences from which its defaults draw. Identities are none of them. */
  Map<String, Set<String>> drawnByDefaults() {
    return drawnByDefaults;
  }

  /** Whether a name is that of a sequence which a column owns. */
  boolean hasColumn(String name) {
    return owned.entrySet().stream()
        .anyMatch(each -> each.getKey() != null && SqlNames.same(each.getValue().name(), name));
  }

  private Sequence readTable(DumpedObject table, long start, Constraint.Identity identity)
      throws SQLException {
    List<Sequence> rows =
        snapshot.list(
            "SELECT increment_by, next_val FROM " + table.quotedName() + " LIMIT 2",
            row ->
                new Sequence(
                    table.postgresName(),
                    start,
                    row.getLong(1),
                    row.getLong(2),
                    false,
                    identity,
                    table.model().limits()));
    if (rows.size() != 1) {
      throw new SQLException(
          "the table of sequence " + table.name() + " must have exactly one row");
    }
    return rows.get(0);
  }

  /** An UPDATE can give a row a key beyond the counter, and the next key follows that one. */
  private long greatestKey(DumpedTable table, DumpedTable.Column key) throws SQLException {
    return snapshot
        .list(
            "SELECT max(" + key.quotedName() + ") FROM " + table.quotedName(),
            row -> row.getLong(1))
        .get(0);
  }

  private static String usualName(DumpedTable table, DumpedTable.Column column, int attempt) {
    String local = QualifiedName.localPart(table.name());
    return QualifiedName.beside(
        table.name(), GeneratedNames.of(local, List.of(column.name()), "seq", attempt));
  }

  /** Gives the sequences of a table that was just created their names and owners. */
  void writeOwnership(DumpedTable table) throws IOException {
    for (DumpedTable.Column column : table.columns()) {
      Sequence sequence = ownedBy(table, column);
      if (sequence == null) {
        continue;
      }
      String alter = "ALTER SEQUENCE " + SqlNames.quoted(sequence.name());
      if (!sequence.comesWithTable()) {
        out.statement(
            Audience.BOTH, alter + " OWNED BY " + table.quotedName() + "." + column.quotedName());
        continue;
      }
      String given = usualName(table, column, 0);
      for (int attempt = 1; existing.contains(given); attempt++) {
        given = usualName(table, column, attempt);
      }
      if (!given.equals(sequence.name())) {
        out.statement(
            SqlNames.same(given, sequence.name()) ? Audience.POSTGRESQL : Audience.BOTH,
            "ALTER SEQUENCE %s RENAME TO %s"
                .formatted(SqlNames.quoted(given), SqlNames.quoted(sequence.name())));
      }
      existing.add(sequence.name());
      if (!sequence.range().isEmpty()) {
        out.statement(Audience.POSTGRESQL, alter + sequence.range());
      }
      if (sequence.isSerial() && sequence.start() != 1) {
        out.statement(Audience.BOTH, alter + sequence.options());
      }
    }
  }

  void writeNextNumbers() throws IOException {
    out.gap();
    for (Sequence sequence : sequences.values()) {
      out.statement(
          Audience.BOTH, "SELECT setval(" + literal(sequence) + ", " + sequence.position() + ")");
    }
  }

  private static String literal(Sequence sequence) {
    return dev.lockstep.sql.catalog.Sequence.literal(sequence.name());
  }
}
