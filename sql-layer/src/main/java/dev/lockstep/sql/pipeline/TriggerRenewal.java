package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Exclusions;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.ddl.hint.Hints;
import dev.lockstep.sql.ddl.plan.ExclusionChecks;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.routine.fold.DerivedTriggers;
import dev.lockstep.sql.routine.fold.TriggerFolding;
import dev.lockstep.sql.routine.fold.TriggerRestrictions;
import dev.lockstep.sql.runtime.compute.RaisedError;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.ExclusionIndex;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.RoutineCommand;
import dev.lockstep.sql.syntax.routine.RoutineCommandParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the {@link DerivedTriggers} and {@link ExclusionChecks} in step with the schema, within the
 * log entry of each definition. They are out of the way while their tables change, so that no
 * rebuild fires them.
 */
record TriggerRenewal(ScriptSchema schema) {

  private static final Set<String> RELEVANT_OBJECTS =
      Set.of(
          "TABLE",
          "INDEX",
          "VIEW",
          "TRIGGER",
          "FUNCTION",
          "ROUTINE",
          "TYPE",
          "DOMAIN",
          "SEQUENCE",
          "SCHEMA");

  /** Analyses one statement, and takes its translation from the schema. */
  interface Step {
    List<AnalyzedStatement> analyze() throws StatementException, SQLException;
  }

  List<AnalyzedStatement> around(String sql, Step step) throws StatementException, SQLException {
    if (!schema.isStandard() || !TextAnalysis.isDefinition(sql)) {
      return step.analyze();
    }
    StatementShape shape = StatementShape.of(sql);
    String object = objectOf(shape);
    if (object.equals("TRIGGER") && namesIn(sql).stream().anyMatch(Routines::isDerivedTrigger)) {
      // Dumps list these triggers, and tools that empty a schema drop them.
      return warning("ignored: Lockstep maintains this trigger");
    }
    if (object.isEmpty()) {
      return step.analyze();
    }
    List<ExclusionChecks> earlier = exclusions();
    if (earlier.isEmpty()
        && !mayCreateExclusion(sql)
        && (object.equals("INDEX") || (!hasBeforeTriggers() && !createsBeforeTrigger(sql)))) {
      return step.analyze();
    }
    boolean truncates = shape.word(0).equals("TRUNCATE");
    List<StoredDefinition> obstacles = obstacles(shape, object);
    if (truncates && obstacles.isEmpty()) {
      return step.analyze();
    }
    obstacles.forEach(trigger -> schema.addVerbatim(trigger.drop()));
    List<AnalyzedStatement> statements = new ArrayList<>(schema.takeStatements());
    statements.addAll(step.analyze());
    renew();
    validate(earlier, sql);
    check(RoutineCommandParser.parse(sql));
    statements.addAll(schema.takeStatements());
    return statements;
  }

  /** Returns the kind of object that a definition concerns, or "" if it cannot matter. */
  private static String objectOf(StatementShape shape) {
    if (shape.word(0).equals("TRUNCATE")) {
      return "TABLE";
    }
    int word = 1;
    while (shape.word(word).matches("OR|REPLACE|UNLOGGED|MATERIALIZED")) {
      word++;
    }
    return RELEVANT_OBJECTS.contains(shape.word(word)) ? shape.word(word) : "";
  }

  private boolean hasBeforeTriggers() throws StatementException, SQLException {
    return schema.triggerFolding().catalog().routines().triggers().stream()
        .anyMatch(FunctionTrigger::isFolded);
  }

  /** Whether a statement creates a BEFORE trigger, also as its view from a dump. */
  private static boolean createsBeforeTrigger(String sql) throws StatementException {
    RoutineView dumped = RoutineView.parse(sql);
    return RoutineCommandParser.parse(dumped == null ? sql : dumped.definition())
            instanceof RoutineCommand.CreateTrigger create
        && create.trigger().isFolded();
  }

  /** Returns the derived triggers that a statement could fire, or fail on. */
  private List<StoredDefinition> obstacles(StatementShape shape, String object)
      throws StatementException, SQLException {
    if (object.equals("TRIGGER")
        || (shape.word(0).equals("CREATE") && !shape.word(1).equals("OR"))) {
      return List.of();
    }
    Set<String> names = namesIn(shape.sql());
    boolean reachesAll =
        !object.matches("TABLE|INDEX|VIEW|FUNCTION|ROUTINE")
            || shape.word(shape.tokens().size() - 1).equals("CASCADE");
    Set<String> tables = new HashSet<>();
    for (StoredDefinition each : schema.model().stored("table", "view", "index")) {
      // A change of a table or function also renews the views that use it.
      if (each.type().equals("view") || names.contains(SqlNames.lower(each.name()))) {
        tables.add(SqlNames.lower(each.name()));
      }
    }
    return triggers(true).stream()
        .filter(trigger -> reachesAll || !Collections.disjoint(namesIn(trigger.sql()), tables))
        // Without a check to skip, TRUNCATE stays a plain write.
        .filter(trigger ->
            !shape.word(0).equals("TRUNCATE") || trigger.sql().contains(RaisedError.FUNCTION))
        .toList();
  }

  private void renew() throws StatementException, SQLException {
    Map<String, String> missing = DerivedTriggers.of(schema.triggerFolding());
    exclusions().forEach(each -> missing.putAll(each.triggers()));
    for (StoredDefinition trigger : triggers(true)) {
      if (!missing.remove(trigger.name(), trigger.sql())) {
        schema.addVerbatim(trigger.drop());
      }
    }
    missing.values().forEach(schema::addVerbatim);
  }

  private static boolean mayCreateExclusion(String sql) {
    return ExclusionIndex.mayBeIn(sql) || SqlNames.lower(sql).contains("exclude");
  }

  private List<ExclusionChecks> exclusions() throws StatementException, SQLException {
    List<ExclusionChecks> all = new ArrayList<>();
    for (SchemaObject object : schema.model().objects(SchemaObject.Kind.INDEX)) {
      ExclusionIndex index = Exclusions.stored(object);
      if (index != null) {
        all.add(new ExclusionChecks(index, schema.triggerFolding().catalog().table(index.table())));
      }
    }
    return all;
  }

  /** Checks the rows against each constraint that is new, or whose values a new type may change. */
  private void validate(List<ExclusionChecks> earlier, String sql)
      throws StatementException, SQLException {
    Set<String> known =
        earlier.stream().map(ExclusionChecks::validation).collect(Collectors.toSet());
    Set<String> names = namesIn(sql);
    for (ExclusionChecks each : exclusions()) {
      if (!known.contains(each.validation())
          || (names.containsAll(List.of("alter", "type"))
              && names.contains(SqlNames.lower(each.table().name())))) {
        schema.addVerbatim(each.validation());
      }
    }
  }

  private void check(RoutineCommand command) throws StatementException, SQLException {
    TriggerFolding folding = schema.triggerFolding();
    TriggerRestrictions restrictions = new TriggerRestrictions(folding);
    for (FunctionTrigger trigger : folding.catalog().routines().triggers()) {
      if (trigger.isDefinedBy(command) && trigger.isFolded()) {
        restrictions.checkFoldable(trigger);
        for (String warning : restrictions.warnings(trigger)) {
          schema.add(warning(warning));
        }
      }
    }
    for (StoredDefinition trigger : triggers(false)) {
      restrictions.checkNotBypassedBy(trigger);
    }
  }

  private List<StoredDefinition> triggers(boolean derived) throws StatementException, SQLException {
    return schema
        .model()
        .objects(derived ? SchemaObject.Kind.DERIVED_TRIGGER : SchemaObject.Kind.TRIGGER)
        .stream()
        .map(SchemaObject::stored)
        .toList();
  }

  private static Set<String> namesIn(String sql) {
    return SqlTokens.of(sql).stream()
        .filter(SqlToken::isName)
        .map(token -> SqlNames.lower(token.unquoted(sql)))
        .collect(Collectors.toSet());
  }

  private static List<AnalyzedStatement> warning(String text) {
    return new Hints("", List.of(text)).addedTo(List.of());
  }
}
