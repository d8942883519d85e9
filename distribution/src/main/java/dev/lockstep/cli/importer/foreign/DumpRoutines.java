package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.dialect.DumpName;
import dev.lockstep.cli.importer.dialect.DumpTokens;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.DefaultSchema;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.RoutineCommand;
import dev.lockstep.sql.syntax.routine.RoutineCommandParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The routines and function triggers of a dump of PostgreSQL. They are created after the rows,
 * which already have the triggers' effects. A body is not edited, so a routine is left out if it
 * names something that the import has changed or left out.
 */
final class DumpRoutines {
  private static final Pattern WORD = Pattern.compile("(?U)(\\w+)\"?\\s*+([(]?)");

  /** Runs statements in one transaction of the target. */
  interface Target {
    void execute(List<String> statements) throws SQLException, NotImportable;
  }

  /** The statements for a trigger, or for the routines of one name. */
  private record Script(String description, List<String> statements) {
    List<String> definitions() {
      return statements.stream().filter(sql -> sql.regionMatches(true, 0, "CREATE", 0, 6)).toList();
    }
  }

  private final DumpContext context;
  private final Map<String, Script> routines = new LinkedHashMap<>();

  /** By the names of their views. */
  private final Map<String, Script> triggers = new LinkedHashMap<>();

  private final Set<String> triggerTables = new TreeSet<>(SqlNames.ORDER);
  private final Set<String> leftOut = new HashSet<>();
  private int routinesCreated;

  DumpRoutines(DumpContext context) {
    this.context = context;
  }

  /** Takes a statement, or returns false if it is not one for this class. */
  boolean read(DumpTokens statement) {
    if (!context.keepsTypes() || !statement.isAt("CREATE", "ALTER", "DROP", "COMMENT", "REVOKE")) {
      return false;
    }
    String sql = DefaultSchema.withoutPrefixes(context.withPlainOperators(statement.toString()));
    try {
      RoutineCommand command = RoutineCommandParser.parse(sql);
      Optional<String> refusal =
          command instanceof RoutineCommand.Create create
              ? create.routine().dynamicSqlRefusal()
              : Optional.empty();
      return refusal.isPresent() ? refuse(statement.copy(), refusal.get()) : take(command, sql);
    } catch (StatementException e) {
      return statement.isAt("CREATE") && refuse(statement.copy(), e.error().message());
    }
  }

  private boolean refuse(DumpTokens create, String reason) {
    create.until("FUNCTION", "PROCEDURE", "TRIGGER");
    String kind = SqlNames.lower(create.keyword());
    DumpName name = create.name();
    if (!kind.equals("trigger") && name.isInDefaultSchema()) {
      leftOut.add(SqlNames.lower(name.name()));
      context.schema().functions.add(inPublic(name.name()));
    }
    context.report().leftOut(kind + " " + name + ": " + reason);
    return true;
  }

  private boolean take(RoutineCommand command, String sql) {
    if (command instanceof RoutineCommand.Create create) {
      String name = SqlNames.lower(create.routine().name());
      context.schema().functions.add(inPublic(name));
      // The routines of a name come or stay out together, or callers could get the wrong one.
      routines.putIfAbsent(
          name,
          new Script(SqlNames.lower(create.routine().kind() + " " + name), new ArrayList<>()));
      return append(routines, name, sql);
    } else if (command instanceof RoutineCommand.CreateTrigger create) {
      FunctionTrigger trigger = create.trigger();
      String view = RoutineView.nameOf(trigger.table(), trigger.name());
      triggers.put(
          view,
          new Script("trigger " + trigger.name() + " on " + trigger.table(), new ArrayList<>()));
      triggerTables.add(trigger.table());
      return append(triggers, view, sql);
    } else if (command instanceof RoutineCommand.Drop drop) {
      drop.routines().forEach(each -> routines.remove(SqlNames.lower(each.name())));
    } else if (command instanceof RoutineCommand.DropTrigger drop) {
      triggers.remove(RoutineView.nameOf(drop.table(), drop.name()));
    } else if (command instanceof RoutineCommand.SwitchTriggers change) {
      String name = change.switches().get(0).trigger();
      return name != null && append(triggers, RoutineView.nameOf(change.table(), name), sql);
    } else if (command instanceof RoutineCommand.Comment comment) {
      return append(routines, comment.routine().name(), sql);
    } else if (command instanceof RoutineCommand.Grant revoke) {
      return revoke.grantees().equals(List.of("public"))
          && append(routines, revoke.routines().get(0).name(), sql);
    }
    return false;
  }

  private static boolean append(Map<String, Script> scripts, String name, String sql) {
    Script script = name == null ? null : scripts.get(SqlNames.lower(name));
    return script != null && script.statements().add(sql);
  }

  private static DumpName inPublic(String name) {
    return new DumpName("public", SqlNames.lower(name));
  }

  /** Notes that the file writes rows at this point. pg_dump does so before it creates triggers. */
  void noteRows(DumpTable table) {
    if (triggerTables.contains(table.name.name())) {
      context
          .report()
          .changed("triggers did not run for the rows of the file", table.name.toString());
    }
  }

  /** Creates the routines that the target accepts, and returns their number. */
  int createRoutines(Target target) throws SQLException {
    for (String name : List.copyOf(routines.keySet())) {
      createRoutine(name, target);
    }
    return routinesCreated;
  }

  /** Creates a routine after those that it calls. */
  private void createRoutine(String name, Target target) throws SQLException {
    Script script = routines.remove(name);
    if (script == null) {
      return;
    }
    for (String called : words(script, "(")) {
      createRoutine(called, target);
    }
    if (leftOut.contains(name)) {
      context.report().leftOut(script.description() + ": another routine of its name is left out");
    } else if (create(script, target)) {
      context.schema().importedFunctions.add(inPublic(name));
      routinesCreated += script.definitions().size();
    } else {
      leftOut.add(name);
    }
  }

  /** Creates the triggers that the target accepts, and returns their number. */
  int createTriggers(Target target) throws SQLException {
    int count = 0;
    for (Script trigger : triggers.values()) {
      count += create(trigger, target) ? 1 : 0;
    }
    return count;
  }

  private boolean create(Script script, Target target) throws SQLException {
    try {
      checkNames(script);
      target.execute(script.statements());
      return true;
    } catch (NotImportable e) {
      context.report().leftOut(script.description() + ": " + e.getMessage());
      return false;
    }
  }

  private void checkNames(Script script) throws NotImportable {
    for (String called : words(script, "(")) {
      if (leftOut.contains(called)) {
        throw new NotImportable("it calls " + called + ", which is left out");
      }
    }
    Set<String> words = words(script, "");
    for (DumpTable table : context.schema().tables()) {
      boolean isNamed = isIn(words, table);
      if (isNamed
          && (table.partitionOf != null || !table.targetName.equals(table.name.toString()))) {
        throw new NotImportable(
            "it uses " + table.name + ", which is now " + table.root().targetName);
      } else if (table.partitionOf == null
          && table.inheritsFrom.stream().anyMatch(parent -> isIn(words, parent))) {
        throw new NotImportable("it would miss the rows of " + table.name);
      }
      for (DumpColumn column : table.columns()) {
        if (isNamed && column.type.isSubstitute() && words.contains(SqlNames.lower(column.name))) {
          throw new NotImportable("it uses " + column.name + ", which now has another type");
        }
      }
    }
  }

  private static boolean isIn(Set<String> words, DumpTable table) {
    return words.contains(SqlNames.lower(table.name.name()))
        && (table.name.isInDefaultSchema() || words.contains(SqlNames.lower(table.name.schema())));
  }

  /** Returns the words of a definition that a symbol follows, or all words for an empty symbol. */
  private static Set<String> words(Script script, String symbol) {
    return WORD.matcher(SqlNames.lower(String.join("\n", script.definitions())))
        .results()
        .filter(word -> word.group(2).startsWith(symbol))
        .map(word -> word.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
