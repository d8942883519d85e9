package dev.lockstep.sql.pipeline;

import static dev.lockstep.sql.pipeline.statement.RequiredRights.CREATE;
import static dev.lockstep.sql.pipeline.statement.RequiredRights.NOTHING;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.catalog.MaterializedView;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.Need;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.routine.fold.BodyRights;
import dev.lockstep.sql.routine.fold.Translator;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Clause;
import dev.lockstep.sql.syntax.Command;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.TypeAction;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds what a limited user needs for a definition whose names are resolved. What is not known here
 * needs the CREATE that names no object. So does what SQLite runs with all rights: a trigger with
 * BEGIN and END, a feed and a virtual table.
 */
final class DefinitionRights {

  private final Catalog catalog;
  private final Translator translator;
  private final OwnedObjects objects;
  private final String sql;

  DefinitionRights(Catalog catalog, Translator translator, String sql) {
    this.catalog = catalog;
    this.translator = translator;
    this.objects = new OwnedObjects(catalog);
    this.sql = sql;
  }

  RequiredRights of(StatementTree tree) throws StatementException, SQLException {
    return switch (tree) {
      case Definition definition ->
          objects
              .toNameAllIn(
                  sql,
                  tree instanceof Definition.CreateView view ? view.head().name().name() : null)
              .and(NamedObjects.toNameAllIn(tree, catalog))
              .and(ofDefinition(definition));
      case StatementTree.Truncate truncate -> ofTruncation(truncate);
      case Command.Analyze(ObjectName table) when table != null -> toMaintain(table);
      case Command.Reindex(ObjectName table) when table != null -> toMaintain(table);
      case null, default -> CREATE;
    };
  }

  /** SQLite also takes the name of a schema or a collation, and then visits every table. */
  private RequiredRights toMaintain(ObjectName table) throws SQLException {
    return objects.idOf(table.name()) == null ? CREATE : objects.toAlter(table.name());
  }

  private RequiredRights ofDefinition(Definition definition)
      throws StatementException, SQLException {
    return switch (definition) {
      case Definition.CreateTable table ->
          toCreate(table.head())
              .and(toAddKeys(table))
              .and(ofClauses(table.clauses()))
              .and(ofParts(table, table.head().name()));
      case Definition.CreateTableAs table ->
          toCreate(table.head())
              .and(table.withData() ? toRun(table.query(), catalog.namespace()) : NOTHING);
      case Definition.CreateView view -> toCreate(view.head());
      case Definition.CreateMaterializedView view ->
          toCreate(view.head())
              .and(
                  view.withData()
                      ? toRun(view.query(), catalog.namespace().using(view.head().name().name()))
                      : NOTHING);
      case Definition.Refresh refresh ->
          toRefresh(refresh.name().name(), catalog).and(toFollowPath(refresh));
      case Definition.CreateIndex index ->
          objects
              .toAlter(index.table().name())
              .and(objects.toCreate(index.table().name(), false))
              .and(index.head().name() == null ? NOTHING : toCreate(index.head()))
              .and(toEvaluate());
      case Definition.CreateSequence sequence ->
          toCreate(sequence.head()).and(ofClauses(sequence.clauses()));
      case Definition.AlterSequence sequence ->
          objects.toAlter(sequence.name().name()).and(ofClauses(sequence.clauses()));
      case Definition.RenameSequence rename ->
          objects.toAlter(rename.name().name()).and(objects.toCreate(rename.newName(), true));
      case Definition.AlterTable alter ->
          objects.toAlter(alter.name().name()).and(ofParts(alter, alter.name()));
      case Definition.CreateEnum type -> objects.toCreate(type.name().name(), true);
      case Definition.CreateDomain type ->
          objects.toCreate(type.name().name(), true).and(toEvaluate());
      case Definition.ChangeType change -> ofTypeChange(change);
      case Definition.Drop drop -> ofDrop(drop);
      case Definition.Comment comment -> objects.toAlter(comment.object().name());
      case Definition.CreateTrigger _, Definition.CreateVirtualTable _, Definition.Feed _ -> CREATE;
    };
  }

  /** The query runs with the rights of the view's owner, whoever refreshes it. */
  static RequiredRights toRefresh(String name, Catalog catalog) throws SQLException {
    MaterializedView view = catalog.schema().materializedView(name);
    return view == null
        ? CREATE
        : RequiredRights.toUse(view.query().name(), Privilege.SELECT.bit());
  }

  /** On the session's path, the functions of the query may find other tables. */
  private RequiredRights toFollowPath(Definition.Refresh refresh)
      throws StatementException, SQLException {
    MaterializedView view = catalog.schema().materializedView(refresh.name().name());
    return view == null || !refresh.withData() || !catalog.namespace().mayDifferFromDefinitions()
        ? NOTHING
        : BodyRights.ofCalls(view.reading(), catalog, translator)
            .as(Actor.ownerOf(SqlNames.lower(view.name())));
  }

  private RequiredRights toCreate(Definition.Head head) throws SQLException {
    String name = head.name().name();
    RequiredRights toCreate =
        isTemporary(head) ? objects.toCreateTemporary(name) : objects.toCreate(name, true);
    return head.orReplace() ? toCreate.and(objects.toReplace(name)) : toCreate;
  }

  private static boolean isTemporary(Definition.Head head) {
    return head.temporary()
        || (head.name().schema() != null && head.name().schema().matches("(?i)(pg_)?temp"));
  }

  /** PostgreSQL adds keys by the name of the new table, so they need USAGE on its schema. */
  private static RequiredRights toAddKeys(Definition.CreateTable table) {
    boolean hasKey =
        Stream.concat(
                table.constraints().stream(),
                table.columns().stream().flatMap(column -> column.constraints().stream()))
            .map(Constraint::rule)
            .anyMatch(rule ->
                rule instanceof Constraint.PrimaryKey
                    || rule instanceof Constraint.Unique
                    || rule instanceof Constraint.Exclusion
                    || rule instanceof Constraint.ForeignKey);
    return hasKey && !isTemporary(table.head())
        ? RequiredRights.toName(table.head().name().name())
        : NOTHING;
  }

  private RequiredRights toRun(QueryTree query, Namespace caller)
      throws StatementException, SQLException {
    return BodyRights.ofQuery(query.span().in(sql), caller, catalog, translator)
        .and(objects.toDrawAllIn(sql));
  }

  /** Returns what is needed for the defaults, checks and other expressions of a definition. */
  private RequiredRights toEvaluate() throws SQLException {
    return objects.hasQuery(sql)
        ? CREATE
        : BodyRights.ofCallsIn(sql, catalog, translator).and(objects.toDrawAllIn(sql));
  }

  private RequiredRights ofParts(Definition definition, ObjectName table) throws SQLException {
    List<RequiredRights> all = new ArrayList<>(List.of(toEvaluate()));
    new TreeWalker<SQLException>() {
      @Override
      protected void column(Definition.Column column) throws SQLException {
        // Without options, the parser reads LIKE as the name of a column.
        if (Words.of(column.span().in(sql)).are(0, "LIKE")) {
          all.add(RequiredRights.toUse(column.type().name(), Privilege.SELECT.bit()));
        }
        super.column(column);
      }

      @Override
      protected void constraint(Constraint constraint) throws SQLException {
        if (constraint.rule() instanceof Constraint.ForeignKey key
            && !SqlNames.same(key.parent().name(), table.name())) {
          all.add(RequiredRights.toUse(key.parent().name(), Privilege.REFERENCES.bit()));
        } else if (constraint.rule() instanceof Constraint.Identity identity) {
          all.add(ofClauses(identity.clauses()));
        }
        super.constraint(constraint);
      }

      @Override
      protected void alteration(Alteration action) throws SQLException {
        switch (action) {
          case Alteration.RenameTable rename -> all.add(objects.toRename(table, rename.newName()));
          case Alteration.AddIdentity add -> all.add(ofClauses(add.identity().clauses()));
          case Alteration.AttachPartition _ -> all.add(CREATE);
          default -> super.alteration(action);
        }
      }
    }.statement(definition);
    return RequiredRights.all(all);
  }

  private RequiredRights ofClauses(List<Clause> clauses) throws SQLException {
    List<RequiredRights> all = new ArrayList<>();
    for (Clause clause : clauses) {
      all.add(
          switch (clause) {
            case Clause.Like like ->
                RequiredRights.toUse(like.source().name(), Privilege.SELECT.bit());
            case Clause.OwnedBy owner ->
                owner.table() == null ? NOTHING : objects.toAlter(owner.table().name());
            case Clause.SequenceName sequence -> objects.toCreate(sequence.name().name(), true);
            case Clause.Inherits _, Clause.PartitionOf _ -> CREATE;
            default -> NOTHING;
          });
    }
    return RequiredRights.all(all);
  }

  private RequiredRights ofTypeChange(Definition.ChangeType change) throws SQLException {
    if (change.action() instanceof TypeAction.DropType drop) {
      return toDrop(
          drop.names().stream()
              .map(each -> InternalTables.TYPE_VIEW_PREFIX + each.name())
              .toList());
    }
    String type = InternalTables.TYPE_VIEW_PREFIX + change.name().name();
    return RequiredRights.toUse(type, Privilege.OWNER.bit())
        .and(
            change.action() instanceof TypeAction.RenameType rename
                ? OwnedObjects.toRenameType(change.name().name(), rename.newName())
                : toEvaluate());
  }

  private RequiredRights ofDrop(Definition.Drop drop) throws SQLException {
    List<String> names = new ArrayList<>();
    for (ObjectName name : drop.names()) {
      SchemaObject trigger =
          drop.kind() == Definition.ObjectKind.TRIGGER
              ? catalog.schema().object(ObjectId.ofTrigger(name.name()))
              : null;
      names.add(trigger == null ? name.name() : trigger.owner().storedName());
    }
    return toDrop(names);
  }

  private RequiredRights toDrop(List<String> names) throws SQLException {
    List<RequiredRights> all = new ArrayList<>();
    for (String name : names) {
      String id = objects.idOf(name);
      if (id != null) {
        all.add(RequiredRights.toName(id).and(RequiredRights.of(new Need.ToDrop(id))));
      }
    }
    return RequiredRights.all(all);
  }

  private RequiredRights ofTruncation(StatementTree.Truncate truncate) throws SQLException {
    int rights =
        Privilege.TRUNCATE.bit() | (truncate.restartsIdentity() ? Privilege.OWNER.bit() : 0);
    List<String> tables =
        new ArrayList<>(truncate.tables().stream().map(ObjectName::name).toList());
    Set<String> seen = new LinkedHashSet<>();
    List<RequiredRights> all = new ArrayList<>();
    for (int i = 0; i < tables.size(); i++) {
      String table = SqlNames.lower(tables.get(i));
      if (seen.add(table)) {
        boolean draws = !catalog.sequences().ownedBy(table).isEmpty();
        all.add(i < truncate.tables().size() ? RequiredRights.toName(table) : NOTHING);
        all.add(RequiredRights.on(table, draws ? rights : Privilege.TRUNCATE.bit()));
        if (truncate.cascades()) {
          catalog.referencesTo(table).stream().map(ForeignKey::child).forEach(tables::add);
        }
      }
    }
    return RequiredRights.all(all);
  }
}
