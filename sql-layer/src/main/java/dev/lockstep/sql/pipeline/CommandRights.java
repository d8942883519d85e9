package dev.lockstep.sql.pipeline;

import static dev.lockstep.sql.pipeline.statement.RequiredRights.CREATE;
import static dev.lockstep.sql.pipeline.statement.RequiredRights.NOTHING;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.ddl.handler.RoutineReferences;
import dev.lockstep.sql.ddl.handler.SchemaChanges;
import dev.lockstep.sql.pipeline.statement.Need;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.pipeline.statement.RoutineRights;
import dev.lockstep.sql.resolve.NameResolution;
import dev.lockstep.sql.routine.fold.Translator;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.Utility;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineCommand;
import dev.lockstep.sql.syntax.routine.RoutineCommandParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds what a limited user needs for a statement that changes the schema. The translation cannot
 * show that, because it also drops and creates what depends on the statement's object.
 */
final class CommandRights {

  private static final Pattern VERBS =
      Pattern.compile(
          "(?i)CREATE|ALTER|DROP|COMMENT|TRUNCATE|REFRESH|GRANT|REVOKE|ANALY[SZ]E|REINDEX|VACUUM");

  private final Catalog catalog;
  private final Translator translator;
  private final OwnedObjects objects;
  private final RoutineReferences routines;

  private CommandRights(StatementCompiler compiler) {
    this.catalog = compiler.mode().catalog();
    this.translator = new Expansion(compiler);
    this.objects = new OwnedObjects(catalog);
    this.routines = new RoutineReferences(catalog);
  }

  /**
   * Returns null if the translation tells what a statement needs. For a definition, that is the
   * CREATE that names no object.
   */
  static RequiredRights of(String sql, ScriptSchema schema)
      throws StatementException, SQLException {
    if (!schema.isStandard() || !VERBS.matcher(sql).lookingAt()) {
      return null;
    }
    try {
      return schema.options().isLimited() || runsQuery(sql)
          ? new CommandRights(schema.newCompiler()).of(sql)
          : null;
    } catch (StatementException reportedByTheTranslation) {
      return CREATE;
    }
  }

  /** Returns what a limited user needs for the types in a statement that is no definition. */
  static RequiredRights forTypes(String sql, ScriptSchema schema)
      throws StatementException, SQLException {
    if (!schema.isStandard() || !schema.options().isLimited()) {
      return NOTHING;
    }
    Catalog catalog = schema.sessionCatalog();
    var types = catalog.schema().types();
    Words words = Words.of(sql);
    if (IntStream.range(0, words.size()).noneMatch(i -> types.contains(words.unquoted(i)))) {
      return NOTHING;
    }
    try {
      return NamedObjects.toNameTypesIn(
          new SqlParser(sql, Dialect.EXTENDED).parseWithHints().orRespelled().tree(), catalog);
    } catch (StatementException isOfRoutines) {
      return NOTHING;
    }
  }

  /**
   * A new body also changes the defaults that call its function. Whoever inserts needs no right on
   * their sequences, so the author of the body does.
   *
   * @param schema has the statement's translation
   */
  static RequiredRights forRenewedDefaults(String sql, Schema before, ScriptSchema schema)
      throws StatementException, SQLException {
    if (!Words.of(sql).are(0, "CREATE", "OR", "REPLACE", "FUNCTION")) {
      return NOTHING;
    }
    List<RequiredRights> all = new ArrayList<>();
    for (SchemaObject table : schema.model().objects(SchemaObject.Kind.TABLE)) {
      Set<String> added = sequencesOf(table);
      added.removeAll(sequencesOf(before.relation(table.name())));
      added.forEach(each -> all.add(RequiredRights.toUse(each, Privilege.USAGE.bit())));
    }
    return RequiredRights.all(all);
  }

  private static Set<String> sequencesOf(SchemaObject table) {
    String sql = table == null ? "" : table.stored().sql();
    Set<String> drawn =
        NextValueFunction.isCalledBy(sql)
            ? NextValueFunction.calledBy(StatementShape.of(sql))
            : null;
    return drawn == null ? new TreeSet<>() : new TreeSet<>(drawn);
  }

  /** The owners of a query's views and definers may lack a right, whoever sends it. */
  private static boolean runsQuery(String sql) throws StatementException {
    Words words = Words.of(sql);
    boolean mayBe =
        words.are(0, "REFRESH")
            || (words.are(0, "CREATE")
                && IntStream.rangeClosed(1, 3)
                    .anyMatch(at -> words.isOneOf(at, "TABLE", "MATERIALIZED"))
                && words.contains(new Words.Range(0, words.size()), "AS"));
    if (!mayBe) {
      return false;
    }
    StatementTree tree = new SqlParser(sql, Dialect.EXTENDED).parseWithHints().orRespelled().tree();
    return tree instanceof Definition.Refresh
        || tree instanceof Definition.CreateTableAs
        || tree instanceof Definition.CreateMaterializedView;
  }

  private RequiredRights of(String sql) throws StatementException, SQLException {
    // The parser of routines would take SET SCHEMA for a setting.
    RoutineCommand command =
        SchemaChanges.commandIn(sql) == null ? RoutineCommandParser.parse(sql) : null;
    if (command != null) {
      String created =
          command instanceof RoutineCommand.Create create ? create.routine().name() : null;
      return objects.toNameAllIn(sql, created).and(of(command));
    }
    Utility utility = new SqlParser(sql, Dialect.EXTENDED).parseUtility();
    if (utility != null) {
      return of(utility, sql);
    }
    var parsed = new SqlParser(sql, Dialect.EXTENDED).parseWithHints().orRespelled();
    return new DefinitionRights(catalog, translator, parsed.sql()).of(parsed.tree());
  }

  private RequiredRights of(RoutineCommand command) throws StatementException, SQLException {
    return switch (command) {
      case RoutineCommand.Create create -> {
        Routine replaced = create.orReplace() ? routines.twinOf(create.routine()) : null;
        yield objects
            .toCreate(create.routine().name(), true)
            .and(objects.toNameAllIn(create.routine()))
            .and(
                replaced == null
                    ? NOTHING
                    : RequiredRights.on(idOf(replaced), Privilege.OWNER.bit()));
      }
      case RoutineCommand.Drop drop -> toDrop(drop);
      case RoutineCommand.Rename rename ->
          toOwn(routines.existing(rename.routine())).and(objects.toCreate(rename.newName(), true));
      case RoutineCommand.SetOwner owner -> toOwn(routines.existing(owner.routine()));
      case RoutineCommand.Alter alter -> toOwn(routines.existing(alter.routine()));
      case RoutineCommand.Comment comment -> toOwn(routines.existing(comment.routine()));
      case RoutineCommand.Grant grant -> toGrant(grant);
      case RoutineCommand.CreateTrigger create -> toCreate(create.trigger(), create.orReplace());
      case RoutineCommand.OnTrigger trigger -> objects.toAlter(trigger.table());
      case RoutineCommand.SwitchTriggers switches -> objects.toAlter(switches.table());
    };
  }

  private RequiredRights toGrant(RoutineCommand.Grant grant)
      throws StatementException, SQLException {
    RequiredRights toOwn =
        RequiredRights.all(routines.of(grant).stream().map(this::toOwn).toList());
    boolean isOnAll = grant.routines().stream().anyMatch(each -> each.name() == null);
    return isOnAll
        ? RequiredRights.onSchema(schemaNamed(grant.schema()), Privilege.USAGE).and(toOwn)
        : toOwn;
  }

  private String idOf(Routine routine) {
    return new RoutineRights(catalog.namespace().schema()).idOf(routine);
  }

  private RequiredRights toOwn(Routine routine) {
    return RequiredRights.toUse(idOf(routine), Privilege.OWNER.bit());
  }

  private RequiredRights toDrop(RoutineCommand.Drop drop) throws StatementException, SQLException {
    List<RequiredRights> all = new ArrayList<>();
    for (RoutineCommand.Reference reference : drop.routines()) {
      Routine routine = routines.find(reference);
      if (routine != null) {
        all.add(RequiredRights.toName(idOf(routine)));
        all.add(RequiredRights.of(new Need.ToDrop(idOf(routine))));
      }
    }
    return RequiredRights.all(all);
  }

  private RequiredRights toCreate(FunctionTrigger trigger, boolean orReplace) throws SQLException {
    RequiredRights rights = RequiredRights.toUse(trigger.table(), Privilege.TRIGGER.bit());
    if (orReplace && catalog.routines().objectOf(trigger.table(), trigger.name()) != null) {
      rights = rights.and(objects.toAlter(trigger.table()));
    }
    Routine function = catalog.routines().withoutInputs(trigger.function());
    return function == null || catalog.routines().objectOf(function).isEnabled()
        ? rights
        : rights.and(RequiredRights.toUse(idOf(function), Privilege.EXECUTE.bit()));
  }

  private RequiredRights of(Utility utility, String sql) throws StatementException, SQLException {
    return switch (utility) {
      case Utility.CreateSchema create ->
          RequiredRights.on(Securable.DATABASE, Privilege.CREATE.bit())
              .and(create.owner() == null ? NOTHING : toActFor(create.owner()));
      case Utility.DropSchema drop -> toOwn(drop.names());
      case Utility.EmptySchema empty -> toOwn(List.of(empty.name()));
      case Utility.RenameSchema rename ->
          toOwn(List.of(rename.name()))
              .and(RequiredRights.on(Securable.DATABASE, Privilege.CREATE.bit()));
      case Utility.SetSchema move ->
          toMove(move).and(RequiredRights.onSchema(schemaNamed(move.schema()), Privilege.CREATE));
      case Utility.DropTrigger drop -> objects.toAlter(drop.table().name());
      case Utility.CommentOnRelation comment when comment.name() != null ->
          objects.toAlter(comment.name().name());
      case Utility.Maintain maintain when maintain.tables().size() == 1 ->
          objects.toAlter(maintain.tables().getFirst().name());
      case Utility.Plain plain when plain == Utility.Plain.COMMENT -> toComment(Words.of(sql));
      default -> CREATE;
    };
  }

  /** No comment is kept on a schema or a type, but only its owner may try. */
  private RequiredRights toComment(Words words) throws SQLException {
    if (words.are(2, "SCHEMA")) {
      return toOwn(List.of(words.unquoted(3)));
    }
    String type = words.unquoted(3);
    return words.isOneOf(2, "TYPE", "DOMAIN") && catalog.schema().types().contains(type)
        ? RequiredRights.toUse(InternalTables.TYPE_VIEW_PREFIX + type, Privilege.OWNER.bit())
        : NOTHING;
  }

  private RequiredRights toActFor(String written) {
    Words role = Words.of(written);
    return role.isOneOf(0, "CURRENT_USER", "CURRENT_ROLE")
        ? NOTHING
        : RequiredRights.of(
            new Need.Membership(
                role.unquoted(0).equals(written)
                    ? written.toLowerCase(Locale.ROOT)
                    : role.unquoted(0)));
  }

  private String schemaNamed(String name) throws SQLException {
    String schema = SqlNames.same(name, "main") ? "public" : catalog.schema().schemaNamed(name);
    return schema == null ? name : schema;
  }

  private RequiredRights toOwn(List<String> schemas) throws SQLException {
    List<RequiredRights> all = new ArrayList<>();
    for (String name : schemas) {
      if (catalog.schema().schemaNamed(schemaNamed(name)) != null) {
        all.add(RequiredRights.onSchema(schemaNamed(name), Privilege.OWNER));
      }
    }
    return RequiredRights.all(all);
  }

  /** The names of a statement on schemas are not resolved yet. */
  private RequiredRights toMove(Utility.SetSchema move) throws StatementException, SQLException {
    Namespace namespace = catalog.namespace();
    if (move.kind().matches("FUNCTION|PROCEDURE|ROUTINE")) {
      String comment = "COMMENT ON %s %s IS NULL".formatted(move.kind(), move.reference());
      return of(RoutineCommandParser.parse(NameResolution.ofStatement(comment, namespace)));
    }
    boolean isType = move.kind().matches("TYPE|DOMAIN");
    String stored =
        namespace.find(
            isType ? Namespace.Space.TYPE : Namespace.Space.RELATION,
            move.name().schema(),
            move.name().name());
    if (stored == null) {
      return CREATE;
    }
    return isType
        ? RequiredRights.toUse(InternalTables.TYPE_VIEW_PREFIX + stored, Privilege.OWNER.bit())
        : objects.toAlter(stored).and(OwnedObjects.toTake(move.name().name()));
  }
}
