package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.ddl.hint.Hints;
import dev.lockstep.sql.ddl.mode.ModeWarnings;
import dev.lockstep.sql.ddl.source.CatalogChanges;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.facts.determinism.TextRules;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.statement.AccessChange;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.routine.fold.DefinitionFolding;
import dev.lockstep.sql.routine.fold.FunctionFolding;
import dev.lockstep.sql.routine.fold.TriggerFolding;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.feed.FeedStatement;
import dev.lockstep.sql.runtime.stored.RoleList;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The schema that the next statement of a request will see. DDL is executed on a {@link
 * SchemaCopy}, but only once somebody asks for its effect.
 */
final class ScriptSchema implements Workspace, AutoCloseable {
  private static final String WITHOUT_USERS =
      "owners and rights are ignored, because the database has no users";

  private final Connection connection;
  private final StatementCompiler present;
  private final Cancellation cancellation;
  private final List<AnalyzedStatement> statements = new ArrayList<>();

  /** The DDL that has not run on the copy yet. */
  private final List<AnalyzedStatement> pending = new ArrayList<>();

  /** The changes of users and rights so far. */
  private final List<AnalyzedStatement> accessChanges = new ArrayList<>();

  /** Null until the effect of DDL is needed. */
  private SchemaCopy copy;

  /** The compiler for the copy, or else for the database. */
  private StatementCompiler compiler;

  /** The error that has left the copy half changed, or null. */
  private StatementException failure;

  /** How often statements were added. */
  private int additions;

  private final TextChanges texts;
  private final CatalogChanges rows;

  /** Reads the copy's model. Null until that is needed. */
  private SchemaReader reader;

  /** The copy's model, or null if it must be listed anew. */
  private Schema model;

  /** Whether the copy has gained objects since the {@link #model} was read. */
  private boolean hasGrown;

  /** The {@link #recordedVersion} of the {@link #model}. */
  private int modelVersion;

  /** The reads of the catalog that replaced compilers of the copy have counted. */
  private int earlierCatalogReads;

  /** The zone that {@link #inZone} has put in place of the session's, or null. */
  private ZoneId otherZone;

  ScriptSchema(Connection connection, StatementCompiler present, Cancellation cancellation) {
    this.connection = connection;
    this.present = present;
    this.cancellation = cancellation;
    this.compiler = present;
    this.texts = new TextChanges(present.mode().catalog());
    this.rows = new CatalogChanges(present.mode().catalog());
  }

  @Override
  public CatalogChanges catalogChanges() {
    return rows;
  }

  private int recordedVersion() {
    return texts.version() + rows.version();
  }

  TextChanges texts() {
    return texts;
  }

  int additions() {
    return additions;
  }

  /** Returns a number that changes whenever a translation takes rows from the catalog's views. */
  int catalogReads() {
    return present.mode().catalogReads()
        + (copy == null ? 0 : earlierCatalogReads + compiler.mode().catalogReads());
  }

  /** Returns the compiler of programs for the present {@link #schema}. */
  CallCompiler calls() throws StatementException, SQLException {
    if (isStandard()) {
      schema();
    }
    return new CallCompiler(compiler);
  }

  /** Returns the objects of the present {@link #schema}, as the client's search path shows them. */
  Namespace namespace() throws StatementException, SQLException {
    catchUp();
    return compiler.mode().catalog().namespace();
  }

  /** Gives an empty table of users the roles that the next statement will see. */
  void copyRolesTo(Connection other) throws SQLException {
    RoleList.copy(connection, other);
    for (AnalyzedStatement change : accessChanges) {
      try (PreparedStatement statement = other.prepareStatement(change.sql())) {
        if (change.access().password() != null) {
          statement.setString(1, "");
        }
        statement.execute();
      } catch (SQLException e) {
        // The change is about something else than roles, or will itself end the request.
        if (!SqlErrors.classify(e).isStatementError()) {
          throw e;
        }
      }
    }
  }

  boolean isCopied() {
    return copy != null;
  }

  boolean isStandard() {
    return compiler.mode().isStandard();
  }

  /** Returns the folding of triggers for the present {@link #schema}. */
  TriggerFolding triggerFolding() throws StatementException, SQLException {
    schema();
    return new TriggerFolding(compiler.mode().catalog(), new Expansion(compiler));
  }

  /** Returns the statements added since the last call. */
  List<AnalyzedStatement> takeStatements() {
    List<AnalyzedStatement> taken = List.copyOf(statements);
    statements.clear();
    return taken;
  }

  @Override
  public void add(List<AnalyzedStatement> translation) {
    additions++;
    statements.addAll(translation);
    translation.stream().filter(each -> each.access() != null).forEach(accessChanges::add);
    if (translation.get(0).kind() == StatementKind.DDL) {
      pending.addAll(translation);
    }
  }

  @Override
  public void addWrites(List<AnalyzedStatement> writes) {
    additions++;
    statements.addAll(writes);
  }

  @Override
  public void assume(List<AnalyzedStatement> definitions) {
    pending.addAll(definitions);
  }

  @Override
  public Connection schema() throws StatementException, SQLException {
    catchUp();
    if (copy == null) {
      return connection;
    }
    copy.list();
    return copy.connection();
  }

  @Override
  public List<StoredDefinition> objects() throws StatementException, SQLException {
    List<StoredDefinition> preview =
        copy == null && !pending.isEmpty()
            ? SchemaPreview.objectsAfter(pending, present.mode().catalog())
            : null;
    return preview != null ? preview : SchemaPreview.objects(model());
  }

  @Override
  public List<AnalyzedStatement> compile(String sql) throws StatementException, SQLException {
    if (cancellation.isOver()) {
      throw Refusal.cancelled();
    }
    if (otherZone != null) {
      return compileApart(sql);
    }
    catchUp();
    List<AnalyzedStatement> translation = copy == null ? present.analyze(sql) : analyzeOnCopy(sql);
    return isIdle(translation.getFirst())
        ? new Hints("", List.of(WITHOUT_USERS)).addedTo(List.of())
        : translation;
  }

  private boolean isIdle(AnalyzedStatement statement) throws SQLException {
    return statement.access() != null
        && statement.access().traits().contains(AccessChange.Trait.IDLE_WITHOUT_USERS)
        && accessChanges.stream().allMatch(each -> each.access().user() == null)
        && RoleList.read(connection).isEmpty();
  }

  static boolean isSkippedWithoutUsers(AnalyzedStatement statement) {
    return statement.mode().warnings().contains(WITHOUT_USERS);
  }

  private List<AnalyzedStatement> compileApart(String definition)
      throws StatementException, SQLException {
    try {
      return newCompiler().analyze(definition);
    } catch (StatementException e) {
      throw e.withoutProbe();
    }
  }

  @Override
  public AnalyzedStatement compileWithoutTriggers(String write)
      throws StatementException, SQLException {
    schema();
    Expansion expansion = new Expansion(compiler);
    return compiler.compileOrRefuse(StatementShape.of(expansion.lower(expansion.folded(write))));
  }

  @Override
  public String compileAnew(String table, String createTable)
      throws StatementException, SQLException {
    try (SchemaCopy others = SchemaCopy.ofOtherTables(schema(), table)) {
      return others.compiler(optionsInZone()).analyze(createTable).get(0).sql();
    }
  }

  @Override
  public ZoneId zone() {
    return Objects.requireNonNullElse(optionsInZone().definingZone(), ZoneOffset.UTC);
  }

  @Override
  public <T> T inZone(ZoneId zone, Work<T> work) throws StatementException, SQLException {
    ZoneId before = otherZone;
    if (!zone.equals(zone())) {
      otherZone = zone;
    }
    try {
      return work.run();
    } finally {
      otherZone = before;
    }
  }

  @Override
  public List<String> functionsIn(String definition) throws StatementException, SQLException {
    schema();
    Catalog catalog = compiler.mode().catalog();
    String sql = RoutineCall.withPositionalArguments(definition, catalog.routines());
    ParsedStatement parsed = Expansion.parse(sql);
    if (parsed.tree() instanceof Definition.CreateMaterializedView view) {
      return functionsIn(view.query().span().in(sql));
    }
    DefinitionFolding table = new DefinitionFolding(parsed, catalog, new Expansion(compiler));
    return table.fold().equals(sql)
        ? new FunctionFolding(catalog, new Expansion(compiler)).calledBy(definition)
        : table.called();
  }

  ClientOptions options() {
    return present.mode().catalog().options();
  }

  private ClientOptions optionsInZone() {
    return otherZone == null
        ? options()
        : options().with(otherZone.equals(ZoneOffset.UTC) ? null : otherZone);
  }

  /** Returns a compiler of its own for the present {@link #schema}, which has cached nothing. */
  StatementCompiler newCompiler() throws StatementException, SQLException {
    return new StatementCompiler(sessionCatalog(), new ModeWarnings());
  }

  /** Returns a catalog of the present {@link #model}, with the session's options. */
  Catalog sessionCatalog() throws StatementException, SQLException {
    Schema now = model();
    return new Catalog(schema(), optionsInZone(), () -> now);
  }

  @Override
  public Schema model() throws StatementException, SQLException {
    catchUp();
    return copy == null ? present.mode().catalog().schema() : modelOfCopy();
  }

  private Schema modelOfCopy() throws SQLException {
    if (model == null || hasGrown || modelVersion != recordedVersion()) {
      if (reader == null) {
        reader = new SchemaReader(present.mode().catalog().schema());
      }
      copy.list();
      model =
          model == null
              ? reader.read(copy.connection(), rows.rows(), texts.finder())
              : reader.readAdded(copy.connection(), rows.rows(), texts.finder());
      hasGrown = false;
      modelVersion = recordedVersion();
    }
    return model;
  }

  private StatementCompiler compilerOfCopy() throws SQLException {
    copy.list();
    return new StatementCompiler(
        new Catalog(copy.connection(), options(), this::modelOfCopy), present.mode().warnings());
  }

  /** Returns a table of the present {@link #schema} or null, often without building the schema. */
  StoredDefinition table(String name) throws StatementException, SQLException {
    return copy != null
        ? catalog().definition(name)
        : objects().stream()
            .filter(each -> each.type().equals("table") && SqlNames.same(name, each.name()))
            .findAny()
            .orElse(null);
  }

  /** Returns a database that has only this table. The caller must close it. */
  SchemaCopy copyOfOnly(StoredDefinition table) throws SQLException {
    return SchemaCopy.ofOnly(connection, List.of(table.sql()));
  }

  /** Executes the added DDL on the copy. */
  void catchUp() throws StatementException, SQLException {
    if (failure == null && !pending.isEmpty()) {
      try {
        define(pending);
      } catch (StatementException e) {
        failure = e;
      }
      pending.clear();
    }
    if (failure != null) {
      throw failure;
    }
    if (copy != null) {
      compiler.mode().catalog().refresh();
    }
  }

  /** Executes DDL on the copy of the schema, and replaces the compiler if that outdates it. */
  private void define(List<AnalyzedStatement> definition) throws StatementException, SQLException {
    if (copy == null) {
      copy = SchemaCopy.of(connection, cancellation);
      compiler = compilerOfCopy();
    }
    boolean known = true;
    for (AnalyzedStatement statement : definition) {
      StatementShape shape = StatementShape.of(statement.sql());
      if (statement.access() == null) {
        execute(shape);
        compiler.sqlite().noteExecuted(shape);
      }
      known &= compiler.sqlite().knows(shape);
    }
    hasGrown = true;
    if (!known) {
      earlierCatalogReads += compiler.mode().catalogReads();
      model = null;
      compiler = compilerOfCopy();
    }
  }

  /**
   * Analyses a statement against the copy of the schema.
   *
   * <p>An analysis error normally includes a "probe", an EXPLAIN statement that reproduces the
   * error. Errors from this method have none, because the real schema differs from the copy.
   */
  private List<AnalyzedStatement> analyzeOnCopy(String piece)
      throws StatementException, SQLException {
    StatementShape shape = StatementShape.of(piece);
    boolean ordinary =
        switch (shape.kind()) {
          case QUERY, DML -> true;
          case DDL ->
              TextRules.onlyAdds(shape)
                  && !shape.word(1).equals("OR")
                  && !AccessStatements.isMeantBy(shape);
          default -> false;
        };
    // For speed, the schema copy removes rows from its sqlite_schema table. Put them back unless
    // this is an ordinary statement that can do without them. The standard SQL mode always needs
    // them, to read view definitions.
    if (!ordinary || compiler.mode().isStandard()) {
      copy.list();
    }
    try {
      return compiler.analyze(piece);
    } catch (StatementException e) {
      if (copy.list()) {
        return analyzeOnCopy(piece);
      }
      throw e.withoutProbe();
    }
  }

  private void execute(StatementShape definition) throws StatementException, SQLException {
    try {
      if (TextRules.onlyAdds(definition)) {
        copy.create(withoutRows(definition));
      } else if (FeedStatement.isMeantBy(definition.sql())) {
        copy.list();
        FeedStatement.parse(definition.sql()).define(copy.connection(), /* marksCopies= */ true);
      } else {
        copy.list();
        // Run DROP with foreign keys off. The client may have turned them off, and must then be
        // able to drop a parent table.
        copy.execute("PRAGMA foreign_keys = " + !definition.word(0).equals("DROP"));
        copy.execute(definition.sql());
        copy.execute("PRAGMA foreign_keys = ON");
      }
    } catch (SQLException e) {
      SqlFailure classified = SqlErrors.classify(e);
      if (classified.isStatementError()) {
        throw new StatementException(classified.error());
      }
      throw e;
    }
  }

  /** Keeps CREATE TABLE … AS from running its query, which could fail on the empty copy. */
  private static String withoutRows(StatementShape create) {
    if (!(SqlParser.tryParse(create.sql()) instanceof Definition.CreateTableAs table)) {
      return create.sql();
    }
    QueryTree query = table.query();
    // VALUES takes no LIMIT, and a subquery would name its columns differently.
    if (query.selects().get(query.selects().size() - 1).isValues()) {
      return create.sql();
    }
    return query.limits().isEmpty()
        ? create.sql().substring(0, query.span().end()) + " LIMIT 0"
        : create.sql().substring(0, query.limits().get(0).span().start()) + " 0";
  }

  @Override
  public void close() throws SQLException {
    if (copy != null) {
      copy.close();
    }
  }
}
