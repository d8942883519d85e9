package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.ddl.source.TableText;
import dev.lockstep.sql.ddl.source.WrittenTable;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.ZoneFunctions;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.EditedText;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the time zone in which an index, a check or a generated column was written, so that its
 * text means the same when it is translated again. The stored form is the evidence: it contains the
 * instants and offsets that the zone has produced.
 *
 * <p>The candidates are the session's zone and UTC, which older definitions have. A definition that
 * depends on no zone gets the session's.
 */
final class WrittenZone {
  /** An offset that no place has. A translation with it shows which strings depend on the zone. */
  private static final ZoneId NOWHERE = ZoneOffset.ofHoursMinutes(17, 43);

  /** Translates the written text in a zone. Returns null if it is invalid. */
  private interface Translator {
    String in(ZoneId zone) throws StatementException, SQLException;
  }

  private final Workspace workspace;
  private final StoredDefinition definition;
  private final WrittenTable table;

  /** The table with the written form of the expressions in question. */
  private final String source;

  private final Map<ZoneId, TableText> translations = new HashMap<>();

  /** Prepares to find the zones of some expressions of a table. */
  WrittenZone(
      StoredDefinition definition,
      WrittenTable table,
      List<WrittenTable.Computation> expressions,
      Workspace workspace) {
    this.workspace = workspace;
    this.definition = definition;
    this.table = table;
    EditedText text = new EditedText(definition.sql());
    expressions.forEach(
        each -> text.replace(TableText.expression(each.constraint()).span(), each.written()));
    this.source = text.current();
  }

  static ZoneId ofIndex(StoredDefinition index, String text, Workspace workspace)
      throws StatementException, SQLException {
    return find(
        index.label(),
        index.sql(),
        zone -> workspace.inZone(zone, () -> Retranslation.of(index, text, workspace)),
        workspace);
  }

  /** Returns the zone of the table's expression with this position at its place. */
  ZoneId of(TableText.Place place, int position) throws StatementException, SQLException {
    return find(
        "a check or generated column of " + definition.name(),
        table.at(place).get(position).stored(),
        zone -> {
          TableText translated = tableIn(zone);
          return translated == null
              ? null
              : translated.expressionText(translated.computations().get(place).get(position));
        },
        workspace);
  }

  private TableText tableIn(ZoneId zone) throws SQLException {
    if (!translations.containsKey(zone)) {
      try {
        String stored =
            workspace.inZone(zone, () -> workspace.compileAnew(definition.name(), source));
        translations.put(zone, TableText.stored(stored));
      } catch (StatementException invalid) {
        translations.put(zone, null);
      }
    }
    return translations.get(zone);
  }

  private static ZoneId find(String label, String stored, Translator text, Workspace workspace)
      throws StatementException, SQLException {
    for (ZoneId zone : List.of(workspace.zone(), ZoneOffset.UTC)) {
      if (fits(zone, stored, text)) {
        return zone;
      }
    }
    throw Refusal.unsupported(
        label
            + " was created in another time zone, and would change its meaning; SET TIME ZONE to"
            + " that zone first, or drop it and create it again");
  }

  /**
   * Compares only what the zone decides, since older releases have translated the rest otherwise.
   */
  private static boolean fits(ZoneId zone, String stored, Translator text)
      throws StatementException, SQLException {
    List<String> evidence = SqlTexts.tokens(stored);
    if (zone.equals(ZoneOffset.UTC)) {
      // Every other zone leaves a call or a type marker.
      if (!SqlTexts.hasGeneratedCode(stored)) {
        return true;
      } else if (evidence.contains(ZoneFunctions.IN_ZONE)) {
        return false;
      }
    }
    String here = text.in(zone);
    String elsewhere = text.in(NOWHERE);
    if (here == null || elsewhere == null) {
      // The caller's own translation reports an invalid text.
      return true;
    }
    List<String> common = SqlTexts.tokens(elsewhere);
    return SqlTexts.tokens(here).stream()
        .filter(token -> token.startsWith("'") && !common.contains(token))
        .allMatch(evidence::contains);
  }
}
