package dev.lockstep.importer.postgres;

import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.dialect.DumpTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Restores the serial and identity keys that pg_dump takes apart into a column, a sequence and a
 * default. A node numbers a key that is declared as serial by a counter, for which concurrent
 * inserts do not compete.
 */
final class SerialKeys {
  private static final Map<String, String> SERIAL_TYPES =
      Map.of("smallint", "smallserial", "integer", "serial", "bigint", "bigserial");

  /** The options that pg_dump writes for the sequence of a serial column. */
  private static final Pattern USUAL_OPTIONS =
      Pattern.compile(
          "(?: ?(?:AS \\w+|START WITH 1|INCREMENT BY 1|NO MINVALUE|NO MAXVALUE|CACHE \\d+)\\b)*");

  private SerialKeys() {}

  static void restore(DumpOutline outline) {
    Map<DumpName, Long> uses = usesOfSequences(outline);
    for (DumpedTable table : outline.tables.values()) {
      DumpedColumn key = table.partitionOf == null ? table.keyColumn() : null;
      for (DumpTokens action : key == null ? List.<DumpTokens>of() : List.copyOf(table.actions)) {
        DumpTokens in = action.copy();
        if (!in.skip("ALTER", "COLUMN") || !in.take().folded().equals(key.name())) {
          continue;
        }
        if (in.skip("ADD")) {
          key.clauses().add(in.copy());
          table.actions.remove(action);
        } else if (in.skip("SET", "DEFAULT", "nextval", "(")) {
          DumpName sequence = sequenceIn(in.take());
          if (uses.getOrDefault(sequence, 0L) == 1
              && in.skip("::", "regclass", ")")
              && in.isEnd()) {
            replaceSequence(outline, table, action, sequence);
          }
        }
      }
    }
  }

  private static void replaceSequence(
      DumpOutline outline, DumpedTable table, DumpTokens setDefault, DumpName name) {
    DumpedColumn key = table.keyColumn();
    String serial = SERIAL_TYPES.get(key.type().toString());
    DumpDefinition sequence = outline.find(name);
    DumpDefinition ownership = ownership(outline, name, table.name.name() + "." + key.name());
    DumpName usual = new DumpName(name.schema(), table.name.name() + "_" + key.name() + "_seq");
    if (serial == null
        || sequence == null
        || ownership == null
        || !hasUsualOptions(sequence)
        || !(usual.equals(name) || outline.find(usual) == null)) {
      return;
    }
    outline.beforeRows.removeAll(List.of(sequence, ownership));
    table.actions.remove(setDefault);
    table.columns.put(
        key.name(), new DumpedColumn(key.name(), DumpTokens.words(serial), key.clauses()));
    table.serialSequence = name;
  }

  private static boolean hasUsualOptions(DumpDefinition sequence) {
    DumpTokens in = sequence.first();
    in.skipPast("SEQUENCE");
    in.name();
    return USUAL_OPTIONS.matcher(in.toString()).matches();
  }

  /** Returns the ALTER SEQUENCE that ties a sequence to a column, or null. */
  private static DumpDefinition ownership(DumpOutline outline, DumpName sequence, String column) {
    for (DumpDefinition definition : outline.beforeRows) {
      DumpTokens in = definition.first();
      if (in.skip("ALTER", "SEQUENCE")
          && in.foldedName().withDefaultSchema("public").equals(sequence)
          && in.skip("OWNED", "BY")) {
        DumpName owner = in.foldedName();
        return column.equals(owner.schema() + "." + owner.name()) ? definition : null;
      }
    }
    return null;
  }

  /**
   * Counts the strings that may name a sequence, in the tables that are imported and in domains.
   */
  private static Map<DumpName, Long> usesOfSequences(DumpOutline outline) {
    List<DumpTokens> texts = new ArrayList<>();
    for (DumpDefinition definition : outline.beforeRows) {
      DumpedTable table = outline.tables.get(definition.name());
      if (table == null || table.partitionOf == null) {
        texts.addAll(definition.statements());
        texts.addAll(table == null ? List.of() : table.actions);
      }
    }
    return texts.stream()
        .flatMap(text -> text.toList().stream())
        .filter(token -> token.type() == DumpToken.Type.STRING)
        .collect(Collectors.groupingBy(SerialKeys::sequenceIn, Collectors.counting()));
  }

  private static DumpName sequenceIn(DumpToken string) {
    return DumpName.parse(string.text()).withDefaultSchema("public");
  }
}
