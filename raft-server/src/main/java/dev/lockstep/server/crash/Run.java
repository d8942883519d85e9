package dev.lockstep.server.crash;

/**
 * One attempt at a piece of work. It stands in the {@link CrashRecord} while a thread has
 * {@linkplain #enter entered} it and does not wait. Thread-safe.
 */
public final class Run {
  /** Stands for work that is not recorded. */
  public static final Run NONE = new Run(null, Kind.EXECUTION, null, 0, null, 0);

  private static final ThreadLocal<Scope> SCOPE = new ThreadLocal<>();

  /** What is done with the text. */
  enum Kind {
    DESCRIPTION,
    EXECUTION,
    /** A replay of a transaction, or further rows of a result. The text has run before. */
    CONTINUATION
  }

  private final CrashRecord record;
  private final Kind kind;
  final Work work;
  final long request;
  final StatementNames.Name name;
  final long begunMillis;

  Run(
      CrashRecord record,
      Kind kind,
      Work work,
      long request,
      StatementNames.Name name,
      long begunMillis) {
    this.record = record;
    this.kind = kind;
    this.work = work;
    this.request = request;
    this.name = name;
    this.begunMillis = begunMillis;
  }

  /** Returns the run that the calling thread has entered, or {@link #NONE}. */
  public static Run current() {
    Scope scope = SCOPE.get();
    return scope == null ? NONE : scope.run;
  }

  /** Takes the calling thread's run out of the record, because waiting kills no process. */
  public static void beginWaiting() {
    Scope scope = SCOPE.get();
    if (scope != null) {
      scope.erase();
    }
  }

  public static void endWaiting() {
    Scope scope = SCOPE.get();
    if (scope != null) {
      scope.write();
    }
  }

  /** Returns a run that reads on in this run's result, after the given number of rows. */
  public Run after(long rows) {
    return this == NONE
        ? NONE
        : new Run(
            record,
            Kind.CONTINUATION,
            new Work(work.statement(), rows),
            request,
            name,
            record.nowMillis());
  }

  /** Records that the calling thread does this work, until it leaves the returned scope. */
  public Scope enter() {
    Scope scope = new Scope(this, SCOPE.get());
    SCOPE.set(scope);
    scope.write();
    return scope;
  }

  /** Notes that the work has run to its end, which acquits it of all earlier crashes. */
  public void completed() {
    if (this == NONE) {
      return;
    }
    if (kind == Kind.EXECUTION && !name.familiar) {
      name.familiar = true;
    }
    record.completed(this);
  }

  /**
   * Whether this process has lately survived the same work. Such work is not recorded. If new data
   * has made it fatal, the next process will record it.
   */
  public boolean isProven() {
    return this == NONE || record.isProven(this);
  }

  public Verdict verdict() {
    return this == NONE ? Verdict.CLEAR : record.judge(this);
  }

  boolean isFamiliar() {
    return kind == Kind.CONTINUATION || name.familiar;
  }

  /** The time that one thread spends on a run. Confined to that thread. */
  public static final class Scope {
    private final Run run;
    private final Scope outer;
    private int slot = CrashFile.NO_SLOT;

    private Scope(Run run, Scope outer) {
      this.run = run;
      this.outer = outer;
    }

    private void write() {
      if (slot == CrashFile.NO_SLOT && !run.isProven()) {
        slot = run.record.file().occupy(run);
      }
    }

    private void erase() {
      if (slot != CrashFile.NO_SLOT) {
        run.record.file().free(slot);
        slot = CrashFile.NO_SLOT;
      }
    }

    public void leave() {
      SCOPE.set(outer);
      erase();
    }
  }
}
