package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.Need;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.routine.fold.BodyRights;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.feed.Feeds;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows a right on a name to what stands behind it, such as the tables of a view. Valid for one
 * version of the schema; not thread-safe.
 */
final class TableRights {

  private final StatementCompiler compiler;
  private final Catalog catalog;

  /** What each view's query needs. Its caller is the reader, or a materialized view's owner. */
  private final Map<String, RequiredRights> views = new HashMap<>();

  TableRights(StatementCompiler compiler) {
    this.compiler = compiler;
    this.catalog = compiler.mode().catalog();
  }

  /** Returns the virtual table that keeps its rows in a table. */
  static String virtualTableOf(String shadow) {
    return shadow.substring(0, shadow.lastIndexOf('_'));
  }

  RequiredRights complete(RequiredRights named) throws SQLException {
    List<RequiredRights> all = new ArrayList<>();
    for (RequiredRights.Demand demand : named.demands()) {
      all.add(
          demand.need() instanceof Need.OnObject need
              ? behind(need, demand.actor(), demand.actor())
              : new RequiredRights(List.of(demand)));
    }
    return RequiredRights.all(all);
  }

  /**
   * Returns all that one need stands for.
   *
   * @param holder who must have the right
   * @param caller the caller of the functions in a view
   */
  private RequiredRights behind(Need.OnObject need, Actor holder, Actor caller)
      throws SQLException {
    RequiredRights itself = RequiredRights.of(need).as(holder);
    SchemaObject object = catalog.schema().relation(need.id());
    boolean reads = Privilege.SELECT.in(need.privileges());
    if (object == null || Privilege.OWNER.in(need.privileges())) {
      return itself;
    }
    return switch (object.kind()) {
      case VIEW -> reads ? itself.and(insideOf(object).as(caller)) : itself;
      case MATERIALIZED_QUERY, UNPOPULATED_QUERY -> {
        String table = object.owner().storedName();
        yield RequiredRights.on(table, Privilege.OWNER.bit())
            .as(holder)
            .and(insideOf(object).as(Actor.ownerOf(table)));
      }
      case SHADOW_TABLE ->
          RequiredRights.on(virtualTableOf(need.id()), need.privileges()).as(holder);
      case FEED -> reads ? RequiredRights.of(toFollow(need.id())).as(holder) : itself;
      // These views hold definitions, which every user can read in the schema.
      case ROUTINE, FUNCTION_TRIGGER, TYPE, COLLATION, SCHEMA, SCHEMA_NAME ->
          need.privileges() == Privilege.SELECT.bit() ? RequiredRights.NOTHING : itself;
      default -> itself;
    };
  }

  private Need toFollow(String name) throws SQLException {
    Feed feed = Feeds.find(catalog.connection(), name);
    List<String> tables =
        catalog.schema().objects(SchemaObject.Kind.TABLE).stream()
            .map(SchemaObject::name)
            .filter(feed::covers)
            .map(SqlNames::lower)
            .toList();
    return new Need.ToFollow(name, tables);
  }

  /** A view reads its tables with its owner's rights, and calls functions with its reader's. */
  private RequiredRights insideOf(SchemaObject view) throws SQLException {
    String id = view.id().storedName();
    // The mark ends the search in a view that reads itself.
    RequiredRights known = views.putIfAbsent(id, RequiredRights.NOTHING);
    if (known != null) {
      return known;
    }
    try {
      BodyRights.OfView used = BodyRights.ofView(view, catalog, new Expansion(compiler));
      boolean isOfCaller = view.viewOptions().isSecurityInvoker() || view.owner() != null;
      Actor holder = isOfCaller ? Actor.CALLER : Actor.ownerOf(id);
      List<RequiredRights> all = new ArrayList<>();
      for (RequiredRights.Demand demand : used.tables().demands()) {
        all.add(
            demand.need() instanceof Need.OnObject need
                ? behind(need, holder, Actor.CALLER)
                : RequiredRights.of(demand.need()).as(holder));
      }
      all.add(complete(used.calls()));
      known = RequiredRights.all(all);
      return known;
    } finally {
      views.put(id, known);
    }
  }
}
