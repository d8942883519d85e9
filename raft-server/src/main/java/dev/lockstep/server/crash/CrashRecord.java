package dev.lockstep.server.crash;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Describe;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.TransactionRequest.Resume;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records what this process runs, and knows what was running when processes died. Nodes exchange
 * that knowledge through their status. It contains no parameters and no literals. Thread-safe.
 */
public final class CrashRecord implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CrashRecord.class);

  private final CrashFile file;
  private final StatementNames names;
  private final LongSupplier clockMillis;
  private final Completions completions = new Completions();
  private final Suspects suspects = new Suspects();

  /** The fatal statements that have been logged. Guarded by {@code this}. */
  private List<String> logged = List.of();

  /**
   * Opens the record, and logs what the previous process was running when it died.
   *
   * @param withoutLiterals removes all values from an SQL text
   */
  public CrashRecord(
      Path path, String node, UnaryOperator<String> withoutLiterals, LongSupplier clockMillis) {
    this.file = new CrashFile(path);
    this.names = new StatementNames(withoutLiterals);
    this.clockMillis = clockMillis;
    long now = nowMillis();
    List<Suspect> found = file.takeOver(node, now);
    found.stream()
        .filter(suspect -> suspect.restartMillis() == now)
        .map(Suspect::name)
        .distinct()
        .forEach(name -> LOG.warn("the previous process of {} died while it ran: {}", node, name));
    suspects.add(found);
    review();
  }

  /** Returns a run for a request, or {@link Run#NONE} if the request has no SQL. */
  public Run runOf(ClientMessage message) {
    if (message instanceof Execute execute) {
      // Only autocommit requests have a sequence number. But the index that a client has seen also
      // tells its requests apart, because every answer of a new leader raises it.
      long request =
          Work.mix(
              Work.mix(execute.session().low(), execute.sequence()), execute.appliedIndexMin());
      long row = execute.seen().count();
      return runOf(
          row == 0 ? Run.Kind.EXECUTION : Run.Kind.CONTINUATION, 0, execute.calls(), row, request);
    }
    if (message instanceof Describe describe) {
      return runOf(Run.Kind.DESCRIPTION, 1, List.of(new StatementCall(describe.sql())), 0, 0);
    }
    if (message instanceof Resume resume) {
      List<StatementCall> calls =
          resume.steps().stream().flatMap(step -> step.calls().stream()).toList();
      return runOf(Run.Kind.CONTINUATION, resume.seed(), calls, 0, resume.seed());
    }
    return Run.NONE;
  }

  /**
   * Returns a run that is named after the first call.
   *
   * @param salt keeps the execution, the description and each replay of the same calls apart
   */
  private Run runOf(Run.Kind kind, long salt, List<StatementCall> calls, long row, long request) {
    StatementNames.Name name = calls.isEmpty() ? null : names.of(calls.get(0).sql());
    if (name == null || name.secret) {
      return Run.NONE;
    }
    long hash = salt;
    for (int i = 0; i < calls.size(); i++) {
      StatementCall call = calls.get(i);
      if (i > 0 && StatementNames.maySetPassword(call.sql())) {
        return Run.NONE;
      }
      hash = Work.mix(Work.mix(hash, StatementNames.hash(call.sql())), call.parameterChecksum());
    }
    return new Run(this, kind, new Work(hash, row), request, name, nowMillis());
  }

  /** Whether any work is suspected and not acquitted. */
  public boolean hasSuspects() {
    return !suspects.isEmpty();
  }

  /** Takes over the suspects and acquittals in other nodes' statuses. Call periodically. */
  public synchronized void merge(Collection<Map<String, String>> statuses) {
    statuses.forEach(suspects::merge);
    review();
  }

  /** Drops the suspects that are old or have completed since. */
  synchronized void review() {
    suspects.review(nowMillis(), this::hasCompletedSince);
    file.retain(suspects::isOpen);
    List<String> fatal = suspects.fatal();
    for (String reason : fatal) {
      if (!logged.contains(reason)) {
        LOG.warn("a statement is refused for up to ten minutes, because {}", reason);
      }
    }
    logged = fatal;
  }

  private boolean hasCompletedSince(Suspect suspect) {
    return completions.hasAfter(suspect.work(), suspect.begunMillis());
  }

  /** Adds the suspected and the refused statements to the node's status. */
  public void describe(Map<String, String> status) {
    suspects.describe(status);
  }

  void completed(Run run) {
    long now = nowMillis();
    completions.add(run.work, run.begunMillis, now);
    if (suspects.has(run.work)) {
      suspects.review(
          now, suspect -> suspect.work().equals(run.work) || hasCompletedSince(suspect));
      file.retain(suspects::isOpen);
    }
  }

  boolean isProven(Run run) {
    return completions.hasAfter(run.work, run.begunMillis - Suspect.LIFE_MILLIS);
  }

  Verdict judge(Run run) {
    return suspects.judge(run.work, run.request);
  }

  CrashFile file() {
    return file;
  }

  long nowMillis() {
    return clockMillis.getAsLong();
  }

  @Override
  public void close() {
    file.close();
  }
}
