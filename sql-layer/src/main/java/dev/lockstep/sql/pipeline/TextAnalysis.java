package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.ddl.dependency.Migration;
import dev.lockstep.sql.ddl.dependency.WrittenSchema;
import dev.lockstep.sql.ddl.handler.Dispatcher;
import dev.lockstep.sql.ddl.handler.MaterializedViewRules;
import dev.lockstep.sql.ddl.handler.SchemaChanges;
import dev.lockstep.sql.ddl.hint.Hints;
import dev.lockstep.sql.ddl.hint.MissingFeatures;
import dev.lockstep.sql.ddl.source.SchemaQuery;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.ddl.temporary.TemporarySchema;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.CallerView;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.resolve.JointNames;
import dev.lockstep.sql.resolve.NameResolution;
import dev.lockstep.sql.routine.block.Script;
import dev.lockstep.sql.routine.procedure.Stepwise;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Respelling;
import dev.lockstep.sql.syntax.SelectBy;
import dev.lockstep.sql.syntax.SelectInto;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.Utility;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineCommand;
import dev.lockstep.sql.syntax.routine.RoutineCommandParser;
import dev.lockstep.sql.syntax.routine.SetConstraints;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Analyses statements in order. Each DDL statement is executed on a copy of the schema, so that the
 * later statements see its effects.
 */
public final class TextAnalysis implements AutoCloseable {
  /** The maximum number of statements in one SQL string. */
  static final int STATEMENTS_MAX = 10_000;

  /** Recognises DDL without cutting every statement into tokens once more. */
  private static final Pattern DEFINITION =
      Pattern.compile("(?i)CREATE|ALTER|DROP|COMMENT|TRUNCATE|REFRESH");

  /** The translation of one statement, and the updates of the catalog that follow it. */
  record Piece(List<AnalyzedStatement> statements, List<String> textUpdates) {}

  private final Connection connection;
  private final StatementCompiler present;
  private final Cancellation cancellation;

  /** The statements so far that may have changed the schema. */
  private final List<String> definitions = new ArrayList<>();

  private ScriptSchema schema;
  private WrittenSchema written;
  private Dispatcher dispatcher;
  private TemporarySchema temporary;

  private TextAnalysis(
      Connection connection, StatementCompiler present, Cancellation cancellation) {
    this.connection = connection;
    this.present = present;
    this.cancellation = cancellation;
    begin();
  }

  private void begin() {
    schema = new ScriptSchema(connection, present, cancellation);
    temporary = new TemporarySchema(present.mode().catalog(), schema);
    written = new WrittenSchema(schema, schema.texts());
    dispatcher = new Dispatcher(written, schema);
  }

  /** Analyses all statements of an SQL string. Cannot be cancelled. */
  public static Analysis of(String text, Connection connection, StatementCompiler present)
      throws StatementException, SQLException {
    return of(text, connection, present, Cancellation.ENDLESS);
  }

  static Analysis of(
      String text, Connection connection, StatementCompiler present, Cancellation cancellation)
      throws StatementException, SQLException {
    return ofBatch(List.of(text), connection, present, cancellation).get(0);
  }

  /** Returns an analysis for each SQL string of a batch. An error names its {@code entry()}. */
  static List<Analysis> ofBatch(
      List<String> texts,
      Connection connection,
      StatementCompiler present,
      Cancellation cancellation)
      throws StatementException, SQLException {
    List<Analysis> analyses = new ArrayList<>(texts.size());
    try (TextAnalysis analysis = new TextAnalysis(connection, present, cancellation)) {
      for (String text : texts) {
        boolean isLast = analyses.size() == texts.size() - 1;
        String plain = SqlTokens.withoutVerticalTabs(ClientTokens.withStandardComments(text));
        analyses.add(analysis.nextText(plain, isLast));
      }
    } catch (StatementException e) {
      throw e.inEntry(analyses.size());
    }
    return analyses;
  }

  /** Analyses one definition, with all that it recompiles or drops. */
  static List<AnalyzedStatement> ofDefinition(
      String sql, Connection connection, StatementCompiler present)
      throws StatementException, SQLException {
    try (TextAnalysis analysis = new TextAnalysis(connection, present, Cancellation.ENDLESS)) {
      List<AnalyzedStatement> onSchemas = analysis.onSchemas(sql, null);
      return onSchemas == null ? analysis.next(sql, true) : onSchemas;
    }
  }

  static boolean isDefinition(String sql) {
    return DEFINITION.matcher(sql).lookingAt();
  }

  /** Analyses the DDL statements into which one statement was split. */
  static List<AnalyzedStatement> ofParts(
      List<String> parts, Connection connection, StatementCompiler present)
      throws StatementException, SQLException {
    try (ScriptSchema schema = new ScriptSchema(connection, present, Cancellation.ENDLESS)) {
      for (String part : parts) {
        schema.add(schema.compile(part));
      }
      schema.catchUp();
      return schema.takeStatements();
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
  }

  private Analysis nextText(String text, boolean isLast) throws StatementException, SQLException {
    if (text.indexOf('\0') >= 0) {
      // SQLite would silently cut off the statement at the NUL character.
      throw Refusal.of(Refusal.SYNTAX, "the text holds a NUL character; bind it as a parameter");
    }
    List<String> pieces = StatementSplitter.split(text);
    if (pieces.size() > STATEMENTS_MAX) {
      throw Refusal.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          pieces.size() + " statements in one text, at most " + STATEMENTS_MAX);
    }
    List<AnalyzedStatement> statements = new ArrayList<>(pieces.size());
    Map<String, Integer> tableDigests = new HashMap<>(0);
    Map<Integer, List<String>> textUpdates = new HashMap<>(0);
    int catalogReads = schema.catalogReads();
    for (int i = 0; i < pieces.size(); i++) {
      String piece = pieces.get(i);
      try {
        piece = Migration.objectIn(piece) == null ? normalized(piece) : piece;
        boolean endsRequest = isLast && i == pieces.size() - 1;
        Routine block = schema.isStandard() ? UnrolledBlock.blockIn(piece) : null;
        if (block != null && schema.options().isLimited()) {
          throw Stepwise.needed();
        }
        List<Piece> translated =
            block == null
                ? List.of(piece(piece, endsRequest))
                : UnrolledBlock.of(block, this, cancellation);
        for (Piece each : translated) {
          if ((block != null || !endsRequest)
              && each.statements().stream().anyMatch(AnalyzedStatement::needsSteps)) {
            throw Stepwise.needed();
          }
          if (!endsRequest && needsOwnStep(each)) {
            throw Stepwise.needed();
          }
          statements.addAll(each.statements());
          if (!each.textUpdates().isEmpty()) {
            textUpdates.put(statements.size() - 1, each.textUpdates());
          }
        }
        List<AnalyzedStatement> analyzed = translated.get(0).statements();
        // Replicas check digests before a request's first statement, so the copy does not count.
        int digest = present.mode().tableDigest(piece, analyzed.get(0));
        if (digest != 0) {
          tableDigests.put(analyzed.get(0).sql(), digest);
        }
      } catch (StatementException e) {
        throw e.tracedBack(piece, pieces.get(i)).located(text, i);
      }
    }
    boolean readsCatalog = schema.catalogReads() != catalogReads;
    return new Analysis(
        statements,
        Analysis.NO_VERSION,
        present.mode().schemaDigest(statements, readsCatalog),
        readsCatalog ? present.mode().catalogDigest() : 0,
        tableDigests,
        textUpdates);
  }

  /** The rights of a limited user must be checked in the state that each statement sees. */
  private boolean needsOwnStep(Piece piece) {
    return schema.options().isLimited()
        && schema.isStandard()
        && piece.statements().stream().anyMatch(each -> each.kind() == StatementKind.DDL);
  }

  /** Translates the next statement, which is {@link #normalized}. */
  Piece piece(String sql, boolean isLast) throws StatementException, SQLException {
    ObjectId outdated = Migration.objectIn(sql);
    RequiredRights rights = outdated == null ? CommandRights.of(sql, schema) : null;
    List<AnalyzedStatement> statements =
        outdated == null ? onSchemas(sql, rights) : migration(outdated);
    statements = statements == null ? onObjects(sql, isLast, rights) : statements;
    statements =
        alsoRequiring(
            rights == null
                ? CommandRights.forTypes(sql, schema)
                : CommandRights.forRenewedDefaults(sql, present.mode().catalog().schema(), schema),
            statements);
    FollowingRights following = new FollowingRights(schema, definitions.isEmpty(), isLast);
    statements = following.around(statements);
    if (statements.stream().anyMatch(each -> each.kind() == StatementKind.DDL)) {
      definitions.add(sql);
    }
    if (!isLast && schema.isStandard() && statements.stream().anyMatch(TextAnalysis::isDrop)) {
      schema.catalogChanges().keepOnly(schema.model());
    }
    List<String> updates = new ArrayList<>(written.takeUpdates());
    updates.addAll(schema.catalogChanges().takeUpdates());
    updates.addAll(following.updatesAfter(sql));
    return new Piece(statements, updates);
  }

  private List<AnalyzedStatement> migration(ObjectId object)
      throws StatementException, SQLException {
    new Migration(schema.texts(), schema).migrate(object);
    return schema.takeStatements();
  }

  private static boolean isDrop(AnalyzedStatement statement) {
    return statement.kind() == StatementKind.DDL
        && StatementShape.of(statement.sql()).word(0).equals("DROP");
  }

  /** Returns null unless the statement changes the schemas, or the schema of an object. */
  private List<AnalyzedStatement> onSchemas(String sql, RequiredRights rights)
      throws StatementException, SQLException {
    Utility.OnSchemas command = schema.isStandard() ? SchemaChanges.commandIn(sql) : null;
    if (command == null) {
      return null;
    }
    SchemaSteps steps = new SchemaSteps(schema, step -> onObjects(step, false, rights));
    new SchemaChanges(schema, schema.namespace(), steps).carryOut(command);
    return requiring(rights, steps.statements(), true);
  }

  private List<AnalyzedStatement> onObjects(String sql, boolean isLast, RequiredRights rights)
      throws StatementException, SQLException {
    List<AnalyzedStatement> statements =
        requiring(rights, temporary.translate(sql, plain -> next(plain, isLast)), false);
    return statements.stream().anyMatch(each -> each.kind() == StatementKind.DML)
        ? schema.calls().withTriggers(sql, statements)
        : statements;
  }

  /**
   * Lets the writing steps of a statement need its rights, unless these are null. A statement that
   * happens to change nothing needs them too.
   *
   * @param includesGrants whether that also holds for steps that change rights
   */
  private static List<AnalyzedStatement> requiring(
      RequiredRights rights, List<AnalyzedStatement> steps, boolean includesGrants) {
    boolean writes = steps.stream().anyMatch(AnalyzedStatement::writes);
    if (!writes && RequiredRights.CREATE.equals(rights)) {
      // The statement names no object, and is ignored.
      return steps;
    }
    return steps.stream()
        .map(step ->
            rights != null && step.writes() == writes && (includesGrants || step.access() == null)
                ? step.withCallerView(new CallerView("", rights))
                : step)
        .toList();
  }

  private static List<AnalyzedStatement> alsoRequiring(
      RequiredRights rights, List<AnalyzedStatement> steps) {
    if (rights.demands().isEmpty()) {
      return steps;
    }
    return steps.stream()
        .map(step ->
            step.callerView() instanceof CallerView(String own, RequiredRights others)
                ? step.withCallerView(new CallerView(own, rights.and(others)))
                : step.withCallerView(new CallerView(step.sql(), rights)))
        .toList();
  }

  ScriptSchema schema() {
    return schema;
  }

  /** To undo later statements, the savepoint begins anew and repeats the earlier definitions. */
  Script.Savepoint savepoint() {
    List<String> earlier = List.copyOf(definitions);
    int additions = schema.additions();
    ScriptSchema original = schema;
    return () -> {
      if (!schema.equals(original) || schema.additions() != additions) {
        schema.close();
        begin();
        definitions.clear();
        for (String definition : earlier) {
          piece(definition, false);
        }
      }
    };
  }

  /** Removes the spellings that no later stage needs to know, such as dollar quotes and schemas. */
  String normalized(String piece) throws StatementException, SQLException {
    if (schema.isStandard()) {
      String plain = Respelling.withJoinedStrings(ClientTokens.withStandardQuotes(piece));
      plain = resolved(MaterializedViewRules.withTableKeyword(plain, schema.namespace()));
      plain = present.clientText().withFoldedNames(plain);
      return DEFINITION.matcher(plain).lookingAt()
          ? withChosenOverloads(Respelling.ofDefinition(plain))
          : SelectInto.asDefinition(plain);
    } else if (piece.indexOf(';') >= 0 && StatementSplitter.splitAsSqlite(piece).size() > 1) {
      // SQLite would ignore all that follows the semicolon.
      throw Refusal.of(
          Refusal.SYNTAX, "dollar quotes, arrays and escaped quotes need the standard mode");
    }
    return piece;
  }

  private String withChosenOverloads(String definition) throws StatementException, SQLException {
    return schema.namespace().path().size() > 1
            && JointNames.areIn(definition)
            && !RoutineCommandParser.isCommand(definition)
            && SchemaChanges.commandIn(definition) == null
        ? JointNames.bound(definition, schema::functionsIn)
        : definition;
  }

  private String resolved(String piece) throws StatementException, SQLException {
    if (SchemaChanges.commandIn(piece) != null || SetConstraints.parse(piece) != null) {
      return piece;
    }
    try {
      return NameResolution.ofStatement(piece, schema.namespace());
    } catch (StatementException e) {
      throw MissingFeatures.explain(piece, e);
    }
  }

  private List<AnalyzedStatement> next(String piece, boolean isLast)
      throws StatementException, SQLException {
    List<AnalyzedStatement> statements =
        new TriggerRenewal(schema).around(piece, () -> nextWithHints(piece, isLast));
    return schema.isStandard() && isDefinition(piece)
        ? warned(statements, new TrialUse(schema).of(RoutineCommandParser.parse(piece)))
        : statements;
  }

  private static List<AnalyzedStatement> warned(
      List<AnalyzedStatement> statements, List<String> warnings) {
    return warnings.isEmpty() ? statements : new Hints("", warnings).addedTo(statements);
  }

  private List<AnalyzedStatement> nextWithHints(String piece, boolean isLast)
      throws StatementException, SQLException {
    if (!schema.isStandard()) {
      return nextOrRespelled(piece, null, isLast);
    } else if (dispatcher.defineRoutine(piece)) {
      RoutineCommand command = RoutineCommandParser.parse(piece);
      List<String> warnings = new ArrayList<>();
      if (command instanceof RoutineCommand.Create create) {
        warnings.addAll(new CallCompiler(schema.newCompiler()).check(create.routine()));
      }
      warnings.addAll(schema.calls().triggers().check(command));
      return warned(schema.takeStatements(), warnings);
    }
    SetConstraints constraints = SetConstraints.parse(piece);
    if (constraints != null) {
      return new Hints("", List.of())
          .addedTo(Stream.ofNullable(schema.calls().setConstraints(constraints)).toList());
    }
    Hints hints =
        Hints.mayBeIn(piece)
            ? Hints.of(piece, schema.sessionCatalog(), schema::compile)
            : new Hints(piece, List.of());
    String remainder = hints.remainder();
    try {
      return hints.addedTo(
          remainder.isEmpty() ? List.of() : nextOrRespelled(remainder, hints.tree(), isLast));
    } catch (StatementException e) {
      throw MissingFeatures.explain(remainder, e).tracedBack(remainder, piece);
    }
  }

  /** Translates a statement, whose tree is null unless it has been parsed already. */
  private List<AnalyzedStatement> nextOrRespelled(String piece, StatementTree tree, boolean isLast)
      throws StatementException, SQLException {
    try {
      return nextPiece(piece, tree, isLast);
    } catch (StatementException failure) {
      String respelled =
          failure.error().sqlState().equals(Refusal.SYNTAX) ? respelled(piece) : piece;
      if (respelled.equals(piece)) {
        throw failure;
      }
      try {
        return nextPiece(respelled, null, isLast);
      } catch (StatementException e) {
        throw e.tracedBack(respelled, piece);
      }
    }
  }

  private String respelled(String piece) {
    String plain = SelectBy.spelledOut(piece);
    return schema.isStandard() ? Respelling.of(plain) : plain;
  }

  private List<AnalyzedStatement> nextPiece(String piece, StatementTree tree, boolean isLast)
      throws StatementException, SQLException {
    boolean needsEffect = schema.isCopied() || !isLast;
    List<String> warnings = List.of();
    if (schema.isStandard() && isDefinition(piece)) {
      StatementTree definition = tree == null ? SqlTexts.tryParse(piece, Dialect.EXTENDED) : tree;
      dispatcher.define(piece, definition);
      warnings = new TrialUse(schema).of(piece, definition);
    } else {
      add(schema.compile(piece));
    }
    if (needsEffect) {
      schema.catchUp();
    }
    return warned(schema.takeStatements(), warnings);
  }

  private void add(List<AnalyzedStatement> analyzed) throws StatementException, SQLException {
    AnalyzedStatement last = analyzed.get(analyzed.size() - 1);
    if (schema.isStandard() && analyzed.size() == 1) {
      schema.add(List.of(SchemaQuery.redirect(last, connection)));
    } else if (DatabaseSettings.isSwitch(last.sql())) {
      written.switchMode(analyzed);
    } else {
      schema.add(analyzed);
    }
  }

  @Override
  public void close() throws SQLException {
    present.clientText().forget();
    schema.close();
  }
}
