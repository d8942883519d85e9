package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Mention;
import dev.lockstep.sql.catalog.Mentions;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.ddl.source.TableText;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.ddl.source.WrittenTable;
import dev.lockstep.sql.ddl.split.SchemaObjects;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** One version of a schema, with its written texts. */
public record WrittenObjects(Catalog catalog, TextChanges texts, Workspace workspace)
    implements SchemaObjects {
  @Override
  public List<StoredDefinition> ofType(String type) throws SQLException {
    return catalog.schema().stored(type);
  }

  @Override
  public String text(StoredDefinition object) throws SQLException {
    return Objects.requireNonNullElse(texts.find(object), object.sql());
  }

  @Override
  public ZoneId zoneOf(StoredDefinition index) throws StatementException, SQLException {
    return WrittenZone.ofIndex(index, text(index), workspace);
  }

  @Override
  public Map<Span, ZoneId> otherZonesIn(
      StoredDefinition definition, Class<? extends Constraint.Rule> rule)
      throws StatementException, SQLException {
    WrittenTable table = new WrittenTable(definition.sql(), text(definition));
    Map<TableText.Place, List<Constraint>> written = table.written.computations();
    List<TableText.Place> places =
        written.keySet().stream()
            .filter(place -> place.rule() == rule)
            .filter(place -> table.at(place).size() == written.get(place).size())
            .toList();
    WrittenZone zones =
        new WrittenZone(
            definition,
            table,
            places.stream().flatMap(place -> table.at(place).stream()).toList(),
            workspace);
    Map<Span, ZoneId> others = new HashMap<>();
    for (TableText.Place place : places) {
      for (int i = 0; i < table.at(place).size(); i++) {
        ZoneId zone = zones.of(place, i);
        if (!zone.equals(workspace.zone())) {
          others.put(TableText.expression(written.get(place).get(i)).span(), zone);
        }
      }
    }
    return others;
  }

  @Override
  public Use use(StoredDefinition view, String table, String column)
      throws StatementException, SQLException {
    if (!new Dependents(catalog).uses(view, table)) {
      return Use.NONE;
    }
    SchemaObject object = catalog.schema().object(view);
    Mentions mentions = MentionBinder.ofDefinition(object, catalog);
    // The stored form also has the bodies of the view's functions.
    boolean mayUseInBody =
        catalog.isTable(table) && object.usedNames().stream().anyMatch(catalog.routines()::has);
    if (column == null) {
      return mayUseInBody || mentions.tables().contains(SqlNames.lower(table))
          ? Use.NAME
          : Use.NONE;
    }
    Set<Mention.Way> ways = mentions.waysOf(table, column);
    if (ways.contains(Mention.Way.NAME) || ways.contains(Mention.Way.MATCH)) {
      return Use.NAME;
    }
    boolean isInBody =
        mayUseInBody && !MentionBinder.ofStored(object, catalog).waysOf(table, column).isEmpty();
    return ways.isEmpty() && !isInBody ? Use.NONE : Use.STAR;
  }
}
