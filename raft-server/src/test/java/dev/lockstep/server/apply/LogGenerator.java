package dev.lockstep.server.apply;

import dev.lockstep.protocol.History;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.apply.GeneratedApplication.Call;
import dev.lockstep.server.command.Checkpoint;
import dev.lockstep.server.command.CloseSession;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.RecordHistory;
import dev.lockstep.server.command.RestartFeeds;
import dev.lockstep.server.command.RestoreUpload;
import dev.lockstep.server.command.SessionContext;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.command.TrimFeed;
import dev.lockstep.server.command.UploadPart;
import dev.lockstep.server.execute.StepNumbers;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.state.SessionState;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.script.StepRequest;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.sql.facts.rows.SerialInsert;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.feed.FeedStorage;
import dev.lockstep.sql.runtime.feed.Feeds;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * Generates a log as a leader would: from statements that its analyzer accepts, with the results of
 * its replica.
 */
final class LogGenerator implements AutoCloseable {
  private static final String DATABASE = TestReplica.DATABASE;
  private static final long DAY_MILLIS = 86_400_000;
  private static final int DEFINE_ATTEMPTS_MAX = 20;
  private static final List<SessionId> SESSIONS =
      List.of(new SessionId(1, 1), new SessionId(2, 2), new SessionId(3, 3));

  /** A request with a larger result is refused after it has run, and is no step. */
  private static final TransactionLimits SMALL_RESULTS =
      new TransactionLimits(
          TransactionLimits.DEFAULT.totalMillisMax(),
          TransactionLimits.DEFAULT.idleMillisMax(),
          TransactionLimits.DEFAULT.turnMillisMax(),
          TransactionLimits.DEFAULT.stepsMax(),
          TransactionLimits.DEFAULT.scriptBytesMax(),
          /* resultBytesMax= */ 64);

  private final GeneratedDice dice;
  private final GeneratedLeader leader;
  private final StatementAnalyzer analyzer;
  private final SqliteReader reader;
  private final GeneratedExpressions expressions;
  private final GeneratedStatements statements;
  private final GeneratedDefinitions definitions;
  private final GeneratedApplication application;
  private final GeneratedPrograms programs;
  private final boolean hasPrograms;

  /** Null unless the log is about triggers. */
  private GeneratedTriggers triggers;

  /** Null unless the log's clients have the dialect. */
  private DialectWorkload workload;

  /** How many of 100 changes and transactions are the application's; 0 in most logs. */
  private final int applicationPercent;

  private final GeneratorCounts counts;
  private GeneratedCatalog catalog =
      new GeneratedCatalog(List.of(), List.of(), List.of(), List.of());

  /** Null in a log without feeds. */
  private GeneratedFeeds feeds;

  /** Null unless the log builds indexes in steps. */
  private GeneratedBuilds builds;

  private boolean catalogIsOld = true;
  private long clockMillis = 1_700_000_000_000L;

  private LogGenerator(Path place, GeneratedDice dice, GeneratorCounts counts) throws SQLException {
    this.dice = dice;
    this.counts = counts;
    this.leader = new GeneratedLeader(place);
    this.expressions = new GeneratedExpressions(dice);
    this.statements = new GeneratedStatements(dice, expressions);
    this.definitions = new GeneratedDefinitions(dice, expressions, statements);
    this.application = new GeneratedApplication(dice);
    this.applicationPercent = dice.percent(25) ? 70 : 0;
    this.programs = new GeneratedPrograms(dice);
    this.hasPrograms = dice.percent(60);
    Path file = leader.replica.currentFile();
    this.analyzer = StatementAnalyzer.open(file);
    this.reader = SqliteReader.open(file);
    leader.replica.addListener(
        new ReplicaListener() {
          @Override
          public void schemaChanged(long schemaVersion) {
            catalogIsOld = true;
            analyzer.schemaChanged((int) schemaVersion);
          }
        });
  }

  /** Generates a log of about {@code entries} entries. */
  static GeneratedLog generate(Path place, GeneratedDice dice, int entries, GeneratorCounts counts)
      throws SQLException, IOException {
    try (LogGenerator generator = new LogGenerator(place, dice, counts)) {
      return generator.run(entries);
    }
  }

  /** A log with feeds, which a {@link FeedReplay} checks after each write. */
  static GeneratedLog generateWithFeeds(
      Path place, GeneratedDice dice, int entries, GeneratorCounts counts)
      throws SQLException, IOException {
    try (LogGenerator generator = new LogGenerator(place, dice, counts)) {
      generator.feeds = new GeneratedFeeds(dice);
      try {
        return generator.run(entries);
      } catch (AssertionError e) {
        throw new AssertionError(GeneratedLog.print(generator.leader.finish().commands()), e);
      }
    }
  }

  /** A log in which indexes are built in steps between the other entries, perhaps with feeds. */
  static GeneratedLog generateWithBuilds(
      Path place, GeneratedDice dice, int entries, GeneratorCounts counts)
      throws SQLException, IOException {
    try (LogGenerator generator = new LogGenerator(place, dice, counts)) {
      generator.builds = new GeneratedBuilds(dice, generator.leader, counts);
      generator.feeds = dice.percent(25) ? new GeneratedFeeds(dice) : null;
      return generator.run(entries);
    }
  }

  /** A log of the standard mode with AFTER triggers, DO blocks and a feed. */
  static GeneratedLog generateWithTriggers(
      Path place, GeneratedDice dice, int entries, GeneratorCounts counts)
      throws SQLException, IOException {
    try (LogGenerator generator = new LogGenerator(place, dice, counts)) {
      return generator.runWithTriggers(entries);
    }
  }

  /** A log of clients with the dialect, in several time zones and at both isolation levels. */
  static GeneratedLog generateWithDialect(
      Path place,
      GeneratedDice dice,
      Function<GeneratedDice, DialectWorkload> workload,
      int entries,
      GeneratorCounts counts)
      throws SQLException, IOException {
    try (LogGenerator generator = new LogGenerator(place, dice, counts)) {
      return generator.runWithDialect(workload.apply(dice), entries);
    }
  }

  private GeneratedLog runWithDialect(DialectWorkload chosen, int entries)
      throws SQLException, IOException {
    openSessions();
    raiseFormat(Command.FORMAT_VERSION);
    define(List.of(SqlMode.SWITCH));
    createAdministrator();
    workload = chosen;
    define(workload.schema());
    for (int i = 0; i < entries; i++) {
      switch (dice.below(6)) {
        case 0, 1 -> transaction(this::workloadSteps, 30);
        case 2 -> repeat();
        default -> change();
      }
      leader.maybeKeepState(dice);
    }
    return leader.finish();
  }

  /** Replicas refuse changes of rights until there is an administrator. */
  private void createAdministrator() {
    String sql =
        AccessTable.INSERT_INTO
            + " VALUES ('admin', 'user', '', %s, 'a verifier')"
                .formatted(Privilege.SUPERUSER.bit());
    SessionId session = new SessionId(4, 4);
    leader.apply(new OpenSession(DATABASE, session, clockMillis).encode());
    leader.apply(
        new ExecuteCommand(
                DATABASE,
                session,
                1,
                clockMillis,
                0,
                false,
                List.of(
                    new StatementCommand(
                        new StatementCall(sql, List.<Object[]>of(new Object[0])),
                        StatementCommand.Kind.DEFINITION,
                        StatementCommand.Rows.NONE,
                        0)))
            .encode());
  }

  /** Proposes definitions again if they happen to get an expired session or an old number. */
  private void define(List<String> texts) throws SQLException {
    catalogIsOld = false;
    for (int attempt = 0; !catalogIsOld; attempt++) {
      if (attempt == DEFINE_ATTEMPTS_MAX) {
        throw new AssertionError(texts + " was not applied: " + counts + counts.refusals());
      }
      execute(texts, List.of());
    }
  }

  private void workloadSteps(ActiveTransaction transaction)
      throws SQLException, TransactionLostException, LockWaitException {
    // At READ COMMITTED, only a write begins a transaction at the leader.
    boolean mustWrite = transaction.start().isolation() == Isolation.READ_COMMITTED;
    for (int i = dice.between(2, 4); i > 0; i--) {
      String sql = mustWrite || dice.percent(50) ? workload.change() : workload.query();
      step(transaction, new Call(sql, List.of()));
      mustWrite = false;
    }
    for (String sql : workload.beforeCommit()) {
      step(transaction, new Call(sql, List.of()));
    }
    counts.add("transactions of the dialect at " + transaction.start().isolation());
  }

  private void openSessions() {
    for (SessionId session : SESSIONS) {
      leader.apply(new OpenSession(DATABASE, session, tick()).encode());
    }
  }

  private GeneratedLog runWithTriggers(int entries) throws SQLException, IOException {
    triggers = new GeneratedTriggers(dice);
    openSessions();
    raiseFormat(dice.percent(25) ? FirstFormat.PROGRAMS : FirstFormat.TRIGGER_KINDS);
    define(List.of(SqlMode.SWITCH));
    define(GeneratedTriggers.SCHEMA);
    if (Feeds.read(reader.connection()).isEmpty()) {
      throw new AssertionError("the schema was refused: " + counts.refusals());
    }
    FeedReplay replay = new FeedReplay(reader.connection(), counts);
    for (int i = 0; i < entries; i++) {
      switch (dice.below(4)) {
        case 0 -> transaction(this::triggerSteps, 30);
        case 1 -> execute(List.of(triggers.any(), triggers.any()), List.of());
        default -> change();
      }
      replay.check();
      leader.maybeKeepState(dice);
    }
    return leader.finish();
  }

  private void triggerSteps(ActiveTransaction transaction)
      throws SQLException, TransactionLostException, LockWaitException {
    String end = dice.pick("ROLLBACK TO s", "RELEASE s", "SELECT count(*) FROM trail");
    for (String sql : List.of(triggers.any(), "SAVEPOINT s", triggers.any(), end, triggers.any())) {
      step(transaction, new Call(sql, List.of()));
    }
  }

  private GeneratedLog run(int entries) throws SQLException, IOException {
    openSessions();
    if (builds != null) {
      raiseFormat(FirstFormat.INDEX_BUILDS);
    }
    if (feeds != null) {
      raiseFormat(dice.percent(25) ? FirstFormat.FEEDS : FirstFormat.FEED_MIGRATIONS);
      execute(GeneratedFeeds.SCHEMA, List.of());
    } else if (dice.percent(70)) {
      raiseFormat();
    }
    for (int i = dice.between(2, 4); i > 0; i--) {
      expressions.collect(null);
      execute(List.of(definitions.table(catalog.real())), List.of());
    }
    if (applicationPercent > 0) {
      execute(GeneratedApplication.SCHEMA, List.of());
    }
    FeedReplay replay = new FeedReplay(reader.connection(), counts);
    int attempts = 3 * entries;
    while (leader.entries().size() < entries && attempts-- > 0) {
      if (builds != null && dice.percent(40)) {
        nextOfBuilds();
      } else if (feeds == null) {
        next();
      } else {
        nextWithFeeds();
        replay.check();
      }
      leader.maybeKeepState(dice);
    }
    return leader.finish();
  }

  private long tick() {
    clockMillis += dice.percent(2) ? DAY_MILLIS + dice.below(100_000) : dice.below(3_000);
    return clockMillis;
  }

  private void nextOfBuilds() throws SQLException {
    expressions.collect(null);
    String newIndex = definitions.index(dice.pick(catalog().real()));
    try {
      newIndex = analyzer.analyze(newIndex).statements().get(0).sql();
    } catch (StatementException e) {
      counts.refused(e, List.of(newIndex));
      return;
    }
    builds.next(reader.connection(), newIndex, sql -> execute(List.of(sql), List.of()));
  }

  private void nextWithFeeds() throws SQLException {
    if (dice.percent(4)) {
      for (Feed feed : Feeds.read(reader.connection())) {
        long end = new FeedStorage(reader.connection(), feed).extent().end();
        leader.apply(new TrimFeed(DATABASE, feed.name(), end - dice.below(5)).encode());
      }
    } else if (dice.percent(1)) {
      leader.apply(new RestartFeeds(DATABASE, tick()).encode());
    } else if (dice.percent(40)) {
      execute(List.of(feeds.any()), List.of());
    } else {
      next();
    }
  }

  private void next() throws SQLException {
    if (dice.percent(applicationPercent)) {
      transaction(this::applicationSteps, 70);
      return;
    }
    switch (dice.below(40)) {
      case 0 -> repeat();
      case 1 -> leader.apply(new OpenSession(DATABASE, dice.pick(SESSIONS), tick()).encode());
      case 2 -> {
        if (dice.percent(40)) {
          leader.apply(new CloseSession(DATABASE, dice.pick(SESSIONS), tick()).encode());
        }
      }
      case 3 -> {
        if (feeds == null
            && leader.replica.format() >= FirstFormat.RESTORE_IN_PLACE
            && dice.percent(70)) {
          restore();
        } else if (dice.percent(30)) {
          raiseFormat();
        } else {
          checkpoint();
        }
      }
      case 4, 5, 6, 7, 8, 9 -> execute(List.of(definitions.any(catalog())), List.of());
      case 10, 11 -> several();
      case 12, 13, 14, 15, 16, 17, 18 -> transaction(this::randomSteps, 15);
      default -> change();
    }
  }

  private GeneratedCatalog catalog() throws SQLException {
    if (catalogIsOld) {
      catalog = GeneratedCatalog.read(reader);
      catalogIsOld = false;
    }
    while (catalog.real().isEmpty()) {
      expressions.collect(null);
      execute(List.of(definitions.table(List.of())), List.of());
      catalog = GeneratedCatalog.read(reader);
    }
    return catalog;
  }

  /** Repeats a recent or an old entry, as a client does that has lost the answer. */
  private void repeat() {
    int count = leader.entries().size();
    int back = dice.percent(60) ? Math.min(count, 2) : count;
    byte[] command = leader.entries().get(count - 1 - dice.below(back)).command();
    leader.apply(command);
  }

  /** Sets the database back to this moment, after writes that come between the file's parts. */
  private void restore() throws SQLException {
    byte[] file = leader.backup();
    if (file.length > Limits.STATE_PART_BYTES_MAX) {
      return;
    }
    int half = file.length / 2;
    long token = dice.anyLong();
    leader.apply(new UploadPart(DATABASE, token, 0, Arrays.copyOf(file, half)).encode());
    change();
    leader.apply(
        new UploadPart(DATABASE, token, half, Arrays.copyOfRange(file, half, file.length))
            .encode());
    counts.add("restores");
    leader.apply(
        new RestoreUpload(DATABASE, token, file.length, dice.percent(90), tick()).encode());
    leader.apply(new RecordHistory(DATABASE, History.founded("cluster", tick())).encode());
  }

  private void checkpoint() {
    leader.apply(new Checkpoint(DATABASE, new byte[0], dice.between(1, 40), 1 << 16).encode());
  }

  private void raiseFormat() {
    raiseFormat(dice.between(2, Command.FORMAT_VERSION));
  }

  private void raiseFormat(int format) {
    leader.apply(
        new RaiseFormat(DATABASE, format, new RandomKey(dice.bytes(RandomKey.BYTES))).encode());
  }

  private void change() throws SQLException {
    if (triggers != null || workload != null) {
      execute(List.of(triggers != null ? triggers.any() : workload.change()), List.of());
      return;
    }
    if (dice.percent(applicationPercent)) {
      Call call = application.change();
      execute(List.of(call.sql()), rowsOf(call));
      return;
    }
    List<Object> parameters = new ArrayList<>();
    GeneratedCatalog now = catalog();
    expressions.collect(dice.percent(60) ? parameters : null);
    String sql = statements.change(now);
    List<Object[]> rows = new ArrayList<>();
    rows.add(parameters.toArray());
    if (!parameters.isEmpty() && dice.percent(15)) {
      for (int i = dice.between(1, 3); i > 0; i--) {
        rows.add(parameters.stream().map(parameter -> expressions.value()).toArray());
      }
    }
    execute(List.of(sql), rows);
  }

  private void several() throws SQLException {
    List<String> texts = new ArrayList<>();
    GeneratedCatalog now = catalog();
    for (int i = dice.between(2, 4); i > 0; i--) {
      expressions.collect(null);
      texts.add(
          switch (dice.below(6)) {
            case 0 -> definitions.any(now);
            case 1 -> statements.query(now);
            default -> statements.change(now);
          });
    }
    execute(texts, List.of());
  }

  /** Proposes statements as one command, if the analyzer accepts them and one of them writes. */
  private void execute(List<String> texts, List<Object[]> rows) throws SQLException {
    Analysis analysis;
    try {
      analysis = analyzer.analyze(String.join("\n;\n", texts));
    } catch (StatementException e) {
      counts.refused(e, texts);
      return;
    }
    List<AnalyzedStatement> analyzed = analysis.statements();
    List<StatementCommand> commands = commands(analysis, rows);
    if (commands == null || analyzed.stream().noneMatch(AnalyzedStatement::writes)) {
      return;
    }
    boolean usesSession =
        analyzed.stream().anyMatch(each -> each.usesLastInsertRowid() || each.usesChanges());
    SessionId session = session();
    CommandResult result =
        leader.apply(
            new ExecuteCommand(
                    DATABASE,
                    session,
                    sequence(session),
                    tick(),
                    dice.anyLong(),
                    usesSession,
                    /* waitsForLock= */ false,
                    /* operationsMax= */ 0,
                    /* foreignKeys= */ leader.replica.format() < 2 || dice.percent(95),
                    commands)
                .encode());
    counts.result(result);
  }

  private SessionId session() {
    return dice.percent(2) ? new SessionId(9, 9) : dice.pick(SESSIONS);
  }

  private long sequence(SessionId session) {
    Optional<SessionState> state = leader.replica.sessions().find(session);
    if (state.isEmpty() && dice.percent(90)) {
      leader.apply(new OpenSession(DATABASE, session, tick()).encode());
    }
    long last = state.map(SessionState::lastSequence).orElse(0L);
    return Math.max(1, last + (dice.percent(3) ? -1 : dice.pick(1, 1, 1, 5)));
  }

  /** Like the plan that the leader makes of a request; null if it would be refused. */
  private List<StatementCommand> commands(Analysis analysis, List<Object[]> rows) {
    List<AnalyzedStatement> analyzed = analysis.statements();
    List<StatementCommand> commands = new ArrayList<>();
    DialectSession session = workload == null ? null : dice.pick(DialectSession.ALL);
    for (AnalyzedStatement each : analyzed) {
      AnalyzedStatement statement =
          hasPrograms
                  && triggers == null
                  && workload == null
                  && leader.replica.format() >= FirstFormat.PROGRAMS
              ? programs.maybeWrap(each)
              : each;
      try {
        if (dice.percent(15)) {
          statement = statement.withGeneratedKeys(List.of());
        }
      } catch (StatementException e) {
        throw new IllegalStateException(e);
      }
      if (statement.program() != null) {
        counts.add("programs");
      }
      StatementCommand.Kind kind = kind(statement);
      boolean alone =
          kind == StatementCommand.Kind.VACUUM || kind == StatementCommand.Kind.SAVEPOINT;
      List<Object[]> parameters = rows.isEmpty() ? List.<Object[]>of(new Object[0]) : rows;
      if (statement.parameterCount() != parameters.get(0).length || alone && analyzed.size() > 1) {
        return null;
      }
      if (!statement.writes() && parameters.size() > 1) {
        parameters = parameters.subList(0, 1);
      }
      commands.add(
          new StatementCommand(
              new StatementCall(statement.sql(), parameters),
              kind,
              rows(statement),
              dice.percent(10) ? 2 : 0,
              session == null ? SessionContext.NONE : session.neededBy(each)));
    }
    if (analysis.schemaDigest() != 0) {
      commands.set(0, commands.get(0).withSchemaDigest(analysis.schemaDigest()));
    }
    return commands;
  }

  private static StatementCommand.Kind kind(AnalyzedStatement statement) {
    return switch (statement.kind()) {
      case QUERY, PRAGMA_READ, EXPLAIN -> StatementCommand.Kind.QUERY;
      case DML -> StatementCommand.Kind.CHANGE;
      case DDL, PRAGMA_WRITE, ACCESS -> StatementCommand.Kind.DEFINITION;
      case MAINTENANCE ->
          statement.sql().toUpperCase(Locale.ROOT).startsWith("VACUUM")
              ? StatementCommand.Kind.VACUUM
              : StatementCommand.Kind.DEFINITION;
      case SAVEPOINT_CONTROL -> StatementCommand.Kind.SAVEPOINT;
      case TRANSACTION_CONTROL -> throw new IllegalStateException(statement.sql());
    };
  }

  private static StatementCommand.Rows rows(AnalyzedStatement statement) {
    if (statement.returnsGeneratedKeys()) {
      return StatementCommand.Rows.GENERATED_KEYS;
    }
    return statement.returnsRows() ? StatementCommand.Rows.RESULT : StatementCommand.Rows.NONE;
  }

  /** What a transaction does before its commit. */
  private interface Steps {
    void take(ActiveTransaction transaction)
        throws SQLException, TransactionLostException, LockWaitException;
  }

  /**
   * A transaction as a client runs it, with others' writes between its steps.
   *
   * @param overtakenPercent how often another write comes before its commit in the log
   */
  private void transaction(Steps steps, int overtakenPercent) throws SQLException {
    SessionId session = dice.pick(SESSIONS);
    if (leader.replica.sessions().find(session).isEmpty()) {
      return;
    }
    boolean readCommitted = workload != null && dice.percent(60);
    ActiveTransaction transaction =
        leader.parts.registry.begin(
            new TransactionStart(
                session,
                tick(),
                dice.anyLong(),
                TransactionMode.QUEUED,
                true,
                dice.percent(15) ? SMALL_RESULTS : TransactionLimits.DEFAULT,
                readCommitted ? Isolation.READ_COMMITTED : Isolation.SERIALIZABLE));
    try {
      transaction.setRoom(new CountedRoom());
      if (workload == null && dice.percent(25)) {
        readsOnSnapshot(transaction);
      }
      steps.take(transaction);
      if (dice.percent(15)) {
        return;
      }
      byte[][] proposed = new byte[1][];
      transaction.beginRequest();
      // The commit takes a new sequence number, since the session may have written meanwhile.
      transaction.commit(
          session,
          sequence(session),
          entry -> {
            proposed[0] = entry;
            return true;
          });
      transaction.endRequest();
      if (proposed[0] != null) {
        if (dice.percent(overtakenPercent)) {
          overtake();
        }
        counts.result(leader.apply(spoiled(proposed[0])));
        transaction.committed();
      }
    } catch (LockWaitException e) {
      throw new AssertionError("it is alone", e);
    } catch (TransactionLostException e) {
      counts.lost(e);
    } finally {
      transaction.rollback();
    }
  }

  /** Writes between a commit's proposal and its entry. DDL makes replicas return that entry. */
  private void overtake() throws SQLException {
    if (triggers == null && workload == null && dice.percent(15)) {
      execute(List.of(definitions.any(catalog())), List.of());
    } else {
      change();
    }
  }

  static TransactionStart start(SessionId session, long clockMillis, long seed) {
    return new TransactionStart(
        session, clockMillis, seed, TransactionMode.QUEUED, true, TransactionLimits.DEFAULT);
  }

  /** Returns the entry, sometimes with a digest that no result can match. */
  private byte[] spoiled(byte[] entry) {
    if (dice.percent(88)) {
      return entry;
    }
    TransactionCommand command = (TransactionCommand) Command.decode(entry);
    List<TransactionCommand.Step> steps = new ArrayList<>(command.steps());
    int at = dice.below(steps.size());
    steps.set(at, new TransactionCommand.Step(steps.get(at).statements(), new Digest(1, at)));
    return new TransactionCommand(
            command.database(),
            command.session(),
            command.sequence(),
            command.clockMillis(),
            command.seed(),
            /* seenIndex= */ 0,
            steps)
        .encode();
  }

  /** Mixes reads on a snapshot with questions about the schema. */
  private void readsOnSnapshot(ActiveTransaction transaction)
      throws SQLException, TransactionLostException, LockWaitException {
    counts.add("reads on a snapshot");
    step(transaction, new Call(CountedRoom.LARGE_READ, List.of()));
    for (int i = dice.between(1, 3); i > 0; i--) {
      if (dice.percent(25)) {
        change();
      }
      GeneratedCatalog now = catalog();
      expressions.collect(null);
      String sql = dice.percent(50) ? aboutTheSchema(now) : statements.query(now);
      step(transaction, new Call(sql, List.of()));
    }
  }

  private void applicationSteps(ActiveTransaction transaction)
      throws SQLException, TransactionLostException, LockWaitException {
    step(transaction, application.query());
    if (dice.percent(15)) {
      step(transaction, new Call(aboutTheSchema(catalog()), List.of()));
    }
    step(transaction, dice.percent(80) ? application.take() : application.change());
  }

  private void randomSteps(ActiveTransaction transaction)
      throws SQLException, TransactionLostException, LockWaitException {
    for (int i = dice.between(1, 6); i > 0; i--) {
      step(transaction, randomCall());
      if (dice.percent(10)) {
        change();
      }
    }
  }

  private Call randomCall() throws SQLException {
    if (feeds != null && dice.percent(50)) {
      return new Call(
          dice.percent(30) ? dice.pick("SAVEPOINT s", "ROLLBACK TO s") : feeds.any(), List.of());
    }
    List<Object> parameters = new ArrayList<>();
    GeneratedCatalog now = catalog();
    if (dice.percent(8)) {
      return new Call(definitions.any(now) + "\n;\n" + statements.query(now), List.of());
    }
    expressions.collect(dice.percent(50) ? parameters : null);
    String sql =
        switch (dice.below(20)) {
          case 0, 1 -> dice.pick("SAVEPOINT s", "SAVEPOINT s", "RELEASE s", "ROLLBACK TO s");
          case 2, 3 -> definitions.any(now);
          case 4, 5, 6, 7, 8, 9 -> statements.query(now);
          case 10 -> aboutTheSchema(now);
          default -> statements.change(now);
        };
    return new Call(sql, parameters);
  }

  private static List<Object[]> rowsOf(Call call) {
    return call.parameters().isEmpty() ? List.of() : List.<Object[]>of(call.parameters().toArray());
  }

  private void step(ActiveTransaction transaction, Call call)
      throws SQLException, TransactionLostException, LockWaitException {
    String sql = call.sql();
    transaction.beginRequest();
    try {
      Analysis analysis = transaction.schema().analyze(analyzer, List.of(sql)).get(0);
      List<AnalyzedStatement> analyzed = analysis.statements();
      if (analyzed.get(0).kind() == StatementKind.MAINTENANCE && sql.equals("VACUUM")) {
        return;
      }
      List<StatementCommand> commands = commands(analysis, rowsOf(call));
      if (commands != null && analyzed.size() == 1 && analyzed.get(0).ofTheNode()) {
        counts.add("queries of the node");
        transaction.statements().ask(commands);
      } else if (commands != null) {
        transaction.refresh(commands, () -> false);
        boolean takesKeys = analyzed.size() == 1 && !transaction.definesSchema();
        counts.step(
            transaction
                .statements()
                .run(
                    StepRequest.of(
                        takesKeys ? withSerialKeys(analyzed.get(0), commands) : commands))
                .result());
      }
    } catch (StatementException e) {
      counts.refused(e, List.of(sql));
    } finally {
      transaction.endRequest();
    }
  }

  /** Gives an INSERT serial keys as a leader does, but also too few, and some that rows have. */
  private List<StatementCommand> withSerialKeys(
      AnalyzedStatement statement, List<StatementCommand> commands)
      throws SQLException, StatementException {
    StatementCommand command = commands.get(0);
    SerialInsert insert =
        leader.replica.format() >= FirstFormat.SERIAL_KEYS
                && command.call().sql().equals(statement.sql())
            ? analyzer.serial(statement)
            : null;
    if (insert == null) {
      return commands;
    }
    counts.add("steps with serial keys");
    NumberRange keys =
        new NumberRange(
            StepNumbers.keysOf(insert.table()), dice.between(1, 300), 1, dice.between(1, 3));
    return StatementCommand.withNumbers(
        List.of(command.withCall(new StatementCall(insert.sql(), command.call().parameterRows()))),
        List.of(keys));
  }

  private String aboutTheSchema(GeneratedCatalog now) {
    String table = dice.pick(now.tables()).name();
    return dice.pick(
        "PRAGMA table_info(" + table + ")",
        "PRAGMA index_list(" + table + ")",
        "PRAGMA foreign_key_list(" + table + ")",
        "SELECT type, name, sql FROM sqlite_schema WHERE name NOT LIKE 'sqlite!_%' ESCAPE '!'",
        "PRAGMA user_version",
        "PRAGMA foreign_keys",
        "PRAGMA quick_check",
        "SELECT * FROM sqlite_master",
        "EXPLAIN QUERY PLAN SELECT * FROM " + table);
  }

  @Override
  public void close() throws SQLException {
    try (leader;
        reader) {
      analyzer.close();
    }
  }
}
