package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.facts.bytecode.DateUse;
import dev.lockstep.sql.facts.bytecode.StatementCost;
import dev.lockstep.sql.runtime.system.SystemRead;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.util.List;

/** Sets the components of an {@link AnalyzedStatement} by name. */
public final class StatementBuilder {
  private String sql;
  private final StatementKind kind;
  private boolean writes;
  private int parameterCount;
  private boolean usesLastInsertRowid;
  private boolean usesChanges;
  private boolean usesSettings;
  private DateUse dates = DateUse.NONE;
  private NodeValues nodeValues = NodeValues.NONE;
  private List<ColumnInfo> columns = List.of();
  private boolean returnsGeneratedKeys;
  private InsertTarget insertTarget;
  private SystemRead systemRead;
  private Explanation explanation;
  private PlanRequest planRequest;
  private AccessChange access;
  private RowLock lock;
  private boolean sharesLock;
  private boolean emptiesTable;
  private RowLock sharedRows;
  private StatementCost cost = StatementCost.UNKNOWN;
  private ModeEffects mode = ModeEffects.NONE;
  private WaitClause waitClause;
  private CallerView callerView;
  private boolean plain = true;
  private List<Variant> variants = List.of();
  private ProgramFacts program;

  /** Begins with a statement that writes nothing, returns nothing and has no parameters. */
  public StatementBuilder(String sql, StatementKind kind) {
    this.sql = sql;
    this.kind = kind;
  }

  StatementBuilder(AnalyzedStatement original) {
    sql = original.sql();
    kind = original.kind();
    writes = original.writes();
    parameterCount = original.parameterCount();
    usesLastInsertRowid = original.usesLastInsertRowid();
    usesChanges = original.usesChanges();
    usesSettings = original.usesSettings();
    dates = original.dates();
    nodeValues = original.nodeValues();
    columns = original.columns();
    returnsGeneratedKeys = original.returnsGeneratedKeys();
    insertTarget = original.insertTarget();
    systemRead = original.systemRead();
    explanation = original.explanation();
    planRequest = original.planRequest();
    access = original.access();
    lock = original.lock();
    sharesLock = original.sharesLock();
    emptiesTable = original.emptiesTable();
    sharedRows = original.sharedRows();
    cost = original.cost();
    mode = original.mode();
    waitClause = original.waitClause();
    callerView = original.callerView();
    plain = original.plain();
    program = original.program();
  }

  StatementBuilder sql(String value) {
    sql = value;
    return this;
  }

  public StatementBuilder writes(boolean value) {
    writes = value;
    return this;
  }

  public StatementBuilder parameterCount(int value) {
    parameterCount = value;
    return this;
  }

  public StatementBuilder usesLastInsertRowid(boolean value) {
    usesLastInsertRowid = value;
    return this;
  }

  public StatementBuilder usesChanges(boolean value) {
    usesChanges = value;
    return this;
  }

  public StatementBuilder usesSettings(boolean value) {
    usesSettings = value;
    return this;
  }

  public StatementBuilder dates(DateUse value) {
    dates = value;
    return this;
  }

  public StatementBuilder nodeValues(NodeValues value) {
    nodeValues = value;
    return this;
  }

  public StatementBuilder columns(List<ColumnInfo> value) {
    columns = value;
    return this;
  }

  StatementBuilder returnsGeneratedKeys(boolean value) {
    returnsGeneratedKeys = value;
    return this;
  }

  public StatementBuilder insertTarget(InsertTarget value) {
    insertTarget = value;
    return this;
  }

  StatementBuilder systemRead(SystemRead value) {
    systemRead = value;
    return this;
  }

  StatementBuilder explanation(Explanation value) {
    explanation = value;
    return this;
  }

  StatementBuilder planRequest(PlanRequest value) {
    planRequest = value;
    return this;
  }

  StatementBuilder access(AccessChange value) {
    access = value;
    return this;
  }

  StatementBuilder lock(RowLock value) {
    lock = value;
    return this;
  }

  StatementBuilder sharedRows(RowLock value) {
    sharedRows = value;
    return this;
  }

  StatementBuilder emptiesTable(boolean value) {
    emptiesTable = value;
    return this;
  }

  StatementBuilder sharesLock(boolean value) {
    sharesLock = value;
    return this;
  }

  public StatementBuilder cost(StatementCost value) {
    cost = value;
    return this;
  }

  StatementBuilder mode(ModeEffects value) {
    mode = value;
    return this;
  }

  StatementBuilder waitClause(WaitClause value) {
    waitClause = value;
    return this;
  }

  public StatementBuilder plain(boolean value) {
    plain = value;
    return this;
  }

  StatementBuilder variants(List<Variant> value) {
    variants = value;
    return this;
  }

  StatementBuilder program(ProgramFacts value) {
    program = value;
    return this;
  }

  StatementBuilder callerView(CallerView value) {
    callerView = value;
    return this;
  }

  public AnalyzedStatement build() {
    return new AnalyzedStatement(
        sql,
        kind,
        writes,
        parameterCount,
        usesLastInsertRowid,
        usesChanges,
        usesSettings,
        dates,
        nodeValues,
        columns,
        returnsGeneratedKeys,
        insertTarget,
        systemRead,
        explanation,
        planRequest,
        access,
        lock,
        sharesLock,
        sharedRows,
        emptiesTable,
        cost,
        mode,
        waitClause,
        callerView,
        plain,
        variants,
        program);
  }
}
