package dev.lockstep.testkit.simulation;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.apply.SimulatedReplica;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.lock.LockRequest;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.state.SessionState;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.script.StepOutcome;
import dev.lockstep.server.transaction.script.StepRequest;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.RowLockedException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.testkit.history.ListTransaction;
import dev.lockstep.testkit.history.ListTransaction.Outcome;
import dev.lockstep.testkit.history.Micro;
import dev.lockstep.testkit.history.Promise;
import dev.lockstep.testkit.simulation.ListStatements.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An application that runs transactions over lists, one after another, as the driver does: it keeps
 * the script, hands it to the next leader when the present one is lost, asks for the outcome of a
 * commit without an answer, sends it again under the same number, and lets a fence decide where
 * that cannot be.
 *
 * <p>At READ COMMITTED a transaction begins with an append, because earlier queries never reach the
 * leader's transactions. It appends only to texts: that level does not order inserted rows.
 */
final class TransactionClient {
  private static final int STEPS_MAX = 4;
  private static final int KEYS_FIRST_VALUE = 1_000_000;

  final List<ListTransaction> history = new ArrayList<>();
  int resumed;
  int asked;
  int fenced;
  int waited;

  private final ReplicaGroup group;

  /** What the SQL mode makes of a statement. */
  private final UnaryOperator<StatementCommand> translation;

  private final Isolation isolation;
  private final Chance chance;
  private final int number;
  private final long thinkMicros;
  private final long timeoutMicros;
  private SessionId session = SessionId.NONE;
  private long sequence;
  private int transactions;
  private int values;
  private boolean stopped;
  private Run current;

  TransactionClient(
      ReplicaGroup group,
      int number,
      UnaryOperator<StatementCommand> translation,
      Isolation isolation) {
    this.isolation = isolation;
    this.translation = translation;
    this.group = group;
    this.number = number;
    this.chance = group.simulation.chance().split();
    this.thinkMicros = chance.between(100, 20_000);
    this.timeoutMicros = chance.between(20_000, 500_000);
  }

  boolean idle() {
    return current == null;
  }

  void stop() {
    stopped = true;
  }

  void start() {
    stopped = false;
    next();
  }

  private void next() {
    later(() -> {
      if (!stopped && current == null) {
        begin(chance.below(4) == 0);
      }
    });
  }

  private void begin(boolean autocommit) {
    List<Operation> plan = new ArrayList<>();
    int steps = autocommit ? 1 : 1 + chance.below(STEPS_MAX);
    for (int i = 0; i < steps; i++) {
      int key = chance.below(ListStatements.KEYS);
      if (autocommit || (isReadCommitted() && i == 0) || chance.with(0.5)) {
        int target = isReadCommitted() ? key % ListStatements.TEXT_KEYS : key;
        plan.add(ListStatements.append(target, number * KEYS_FIRST_VALUE + ++values));
      } else {
        plan.add(chance.with(0.3) ? ListStatements.readRange(key) : ListStatements.read(key));
      }
    }
    plan.replaceAll(operation -> operation.translated(translation));
    if (group.replicas.values().stream().anyMatch(each -> each.format() >= FirstFormat.PROGRAMS)) {
      plan.replaceAll(operation -> chance.with(0.4) ? operation.asCall() : operation);
    }
    begin(plan, autocommit, autocommit || chance.with(0.9) ? -1 : chance.below(plan.size() + 1));
  }

  private boolean isReadCommitted() {
    return isolation == Isolation.READ_COMMITTED;
  }

  /** Reads all lists, as the last transaction of the history. */
  void readAll() {
    List<Operation> plan = new ArrayList<>();
    for (int key = 0; key < ListStatements.KEYS; key++) {
      plan.add(ListStatements.read(key).translated(translation));
    }
    begin(plan, false, -1);
  }

  private void begin(List<Operation> plan, boolean autocommit, int giveUpAfter) {
    current = new Run(plan, autocommit, giveUpAfter);
    current.begin();
  }

  private void later(Runnable action) {
    group.simulation.after(
        chance.delay(thinkMicros), "transaction client " + number + " goes on", action);
  }

  /** One transaction, until its outcome is known. */
  private final class Run {
    private final List<Operation> plan;
    private final boolean autocommit;
    private final List<Micro> seen = new ArrayList<>();
    private final List<Step> script = new ArrayList<>();
    private final Deque<SideRequest> sideRequests = new ArrayDeque<>();
    private final long invoked = group.simulation.nowMicros();
    private final long seed = chance.bits();
    private final int giveUpAfter;
    private final TransactionMode mode =
        chance.with(0.5) ? TransactionMode.QUEUED : TransactionMode.OPTIMISTIC;
    private final List<StatementCommand> sideWrites =
        SideRequest.writes(chance).stream().map(translation).toList();
    private int done;
    private long clockMillis;
    private long writeSequence;
    private boolean commitSent;
    private boolean mustDecide;

    private String member;
    private SimulatedReplica node;
    private ActiveTransaction provisional;

    /**
     * @param giveUpAfter how many steps are followed by a rollback, or -1 for a commit
     */
    Run(List<Operation> plan, boolean autocommit, int giveUpAfter) {
      this.plan = plan;
      this.autocommit = autocommit;
      this.giveUpAfter = giveUpAfter;
      if (!isReadCommitted()) {
        sideRequests.addAll(SideRequest.beforeTheLists(chance));
      }
    }

    // ---- the session

    void begin() {
      if (!session.isNone()) {
        goOn();
        return;
      }
      SessionId opening = new SessionId(7_000 + number, 1);
      propose(
          clock -> new OpenSession(ReplicaGroup.DATABASE, opening, clock),
          result -> {
            session = opening;
            goOn();
          },
          this::begin);
    }

    private void goOn() {
      if (autocommit) {
        if (writeSequence == 0) {
          writeSequence = ++sequence;
          seen.addAll(plan.get(0).micros());
        }
        autocommit();
      } else {
        step();
      }
    }

    /** Sends one command under one sequence number until it is answered, so it is applied once. */
    private void autocommit() {
      propose(
          clock ->
              new ExecuteCommand(
                  ReplicaGroup.DATABASE,
                  session,
                  writeSequence,
                  clock,
                  seed,
                  false,
                  Stream.concat(Stream.of(plan.get(0).statement()), sideWrites.stream()).toList()),
          result -> end(Outcome.COMMITTED),
          this::autocommit);
    }

    // ---- before the commit

    /** What a request does; it runs again after each wait for a lock. */
    private interface Request {
      void run() throws TransactionLostException, LockWaitException;
    }

    private void request(Request request) {
      ActiveTransaction transaction = provisional;
      attempt(transaction, transaction::beginRequest, request);
    }

    private void attempt(ActiveTransaction transaction, Request entry, Request request) {
      boolean mine = current == this && provisional == transaction;
      if (!mine || !isAlive()) {
        transaction.endRequest();
        if (mine) {
          step();
        }
        return;
      }
      try {
        entry.run();
        request.run();
        transaction.endRequest();
      } catch (TransactionLostException e) {
        transaction.endRequest();
        lost(e);
      } catch (LockWaitException wait) {
        waited++;
        // As on a thread of its own: never inside the call that grants the lock.
        var unused =
            wait.outcome()
                .thenAccept(outcome ->
                    group.simulation.after(
                        0,
                        "client " + number + " has waited",
                        () -> attempt(transaction, () -> waited(transaction, outcome), request)));
      }
    }

    private static void waited(ActiveTransaction transaction, LockRequest.Outcome outcome)
        throws TransactionLostException {
      try {
        transaction.waited(outcome);
      } catch (RowLockedException stillLocked) {
        // The driver asks again, and so does the request that follows.
      }
    }

    private void step() {
      if (!isAlive()) {
        resume();
        return;
      }
      if (!sideRequests.isEmpty()) {
        sideRequest(sideRequests.getFirst());
        return;
      }
      if (done == giveUpAfter) {
        provisional.rollback();
        end(Outcome.ROLLED_BACK);
        return;
      }
      if (done == plan.size()) {
        commit();
        return;
      }
      Operation next = plan.get(done);
      request(() -> {
        StepOutcome result =
            provisional.statements().run(StepRequest.of(List.of(next.statement())));
        script.add(new Step(List.of(next.statement()), digestOf(result)));
        seen.addAll(next.seenIn(result.result()));
        done++;
        later(this::ifCurrent);
      });
    }

    private void sideRequest(SideRequest request) {
      List<StatementCommand> query = List.of(translation.apply(request.query()));
      request(() -> {
        if (request.isStep()) {
          script.add(
              new Step(query, digestOf(provisional.statements().run(StepRequest.of(query)))));
        } else {
          provisional.statements().ask(query);
        }
        sideRequests.removeFirst();
        later(this::ifCurrent);
      });
    }

    private void ifCurrent() {
      if (current == this) {
        step();
      }
    }

    private boolean isAlive() {
      return provisional != null && node.equals(group.nodes.get(member));
    }

    /** Begins the transaction, or goes on with its script, at whoever leads. */
    private void resume() {
      List<String> leaders = group.leaders();
      if (leaders.isEmpty()) {
        group.simulation.after(
            chance.between(1_000, 50_000), "client " + number + " looks", this::ifCurrent);
        return;
      }
      member = chance.pick(leaders);
      node = group.nodes.get(member);
      if (clockMillis == 0) {
        clockMillis = group.clockMillis(member);
      }
      provisional =
          node.transactions()
              .begin(
                  new TransactionStart(
                      session,
                      clockMillis,
                      seed,
                      mode,
                      true,
                      TransactionLimits.DEFAULT,
                      isolation));
      provisional.setRoom(SideRequest.COUNTED_ROOM);
      // Without a read index now, a transaction that only reads needs one at its commit.
      if (chance.with(0.2)) {
        replay();
      } else {
        afterReadIndex(() -> {
          provisional.refresh(
              List.of(translation.apply(SideRequest.FIRST_OPEN_JOB.query())), () -> true);
          replay();
        });
      }
    }

    private void replay() {
      if (script.isEmpty()) {
        step();
        return;
      }
      resumed++;
      request(() -> {
        provisional.resume();
        for (Step step : script) {
          if (!step.seen()
              .equals(digestOf(provisional.statements().run(StepRequest.of(step.statements()))))) {
            provisional.rollback();
            conflicted();
            return;
          }
        }
        later(this::ifCurrent);
      });
    }

    private void lost(TransactionLostException e) {
      provisional = null;
      if (!e.sqlState().equals("40001")) {
        // Only this node has lost the transaction, so the client can resume it at another.
        group.simulation.after(
            chance.between(1_000, 50_000), "client " + number + " goes elsewhere", this::ifCurrent);
      } else {
        conflicted();
      }
    }

    private void conflicted() {
      if (commitSent) {
        // The commit may have been applied after all, and itself have caused the conflict.
        mustDecide = true;
        decide();
      } else {
        end(Outcome.ROLLED_BACK);
      }
    }

    // ---- the commit

    private void commit() {
      if (provisional.hasWritten() || provisional.hasReadOneState()) {
        commitNow();
      } else {
        afterReadIndex(this::commitNow);
      }
    }

    /** Goes on when the node has applied a read index, or at another node if it gets none. */
    private void afterReadIndex(Runnable action) {
      ActiveTransaction asking = provisional;
      boolean[] over = {false};
      Runnable elsewhere =
          () -> {
            over[0] = true;
            asking.rollback();
            provisional = null;
            group.simulation.after(
                chance.between(1_000, 50_000),
                "client " + number + " reads again",
                this::ifCurrent);
          };
      group
          .logs
          .get(member)
          .readIndex((index, failure) -> {
            if (over[0]) {
              return;
            }
            if (failure != null || !isAlive()) {
              elsewhere.run();
              return;
            }
            over[0] = true;
            group.simulation.after(
                0,
                "client " + number + " has a read index",
                () -> (isAlive() ? action : elsewhere).run());
          });
      group.simulation.after(
          timeoutMicros,
          "client " + number + " waits no longer for a read index",
          () -> {
            if (!over[0]) {
              elsewhere.run();
            }
          });
    }

    private void commitNow() {
      if (provisional.hasWritten() && writeSequence == 0) {
        writeSequence = ++sequence;
      }
      ActiveTransaction committing = provisional;
      ReplicatedLog log = group.logs.get(member);
      request(() -> {
        boolean proposed =
            committing.commit(
                session,
                writeSequence,
                entry -> {
                  commitSent = true;
                  group.simulation.note(
                      "client " + number + " proposes write " + writeSequence + " at " + member);
                  log.propose(
                      log.status().term(),
                      new Attempt(
                          entry,
                          result -> ended(committing, result),
                          this::committed,
                          this::unanswered));
                  return true;
                });
        if (!proposed) {
          end(Outcome.COMMITTED);
        }
      });
    }

    /** As the node does when a commit's proposal has ended; the result is null if it has failed. */
    private static void ended(ActiveTransaction transaction, CommandResult result) {
      if (result instanceof CommandResult.Failed failed && failed.sqlState().equals("40001")) {
        transaction.refused();
      }
      transaction.committed();
    }

    private void committed(CommandResult result) {
      group.simulation.note(
          "client " + number + ": write " + writeSequence + " was answered " + result);
      if (result instanceof CommandResult.Done) {
        end(Outcome.COMMITTED);
      } else if (((CommandResult.Failed) result).sqlState().equals("40001")) {
        end(Outcome.ROLLED_BACK);
      } else {
        throw new AssertionError("a commit was answered " + result);
      }
    }

    private void unanswered() {
      provisional = null;
      group.simulation.after(
          chance.between(1_000, 50_000),
          "client " + number + " asks for the outcome",
          () -> {
            if (current == this) {
              ask();
            }
          });
    }

    /**
     * Asks for the commit's outcome, at a leader that has applied what earlier leaders committed.
     */
    private void ask() {
      List<String> leaders = group.leaders();
      if (leaders.isEmpty() || mustDecide) {
        unansweredOrDecide(leaders);
        return;
      }
      String leader = chance.pick(leaders);
      asked++;
      boolean[] over = {false};
      group
          .logs
          .get(leader)
          .readIndex((index, failure) -> {
            if (over[0] || current != this) {
              return;
            }
            over[0] = true;
            if (failure != null || !group.replicas.containsKey(leader)) {
              unanswered();
              return;
            }
            SessionState state = group.replicas.get(leader).sessions().find(session).orElseThrow();
            if (state.lastSequence() == writeSequence) {
              group.guard(() -> committed(state.lastResult()));
            } else {
              later(this::ifCurrent);
            }
          });
      group.simulation.after(
          timeoutMicros,
          "client " + number + " waits no longer for the outcome",
          () -> {
            if (!over[0] && current == this) {
              over[0] = true;
              unanswered();
            }
          });
    }

    private void unansweredOrDecide(List<String> leaders) {
      if (leaders.isEmpty()) {
        unanswered();
      } else {
        decide();
      }
    }

    /**
     * Proposes a fence: a command with the commit's sequence number that cannot succeed. If the
     * commit was applied, its result comes back. Otherwise it can never be applied.
     */
    private void decide() {
      fenced++;
      propose(
          clock ->
              new TransactionCommand(
                  ReplicaGroup.DATABASE,
                  session,
                  writeSequence,
                  clock,
                  0,
                  0,
                  List.of(
                      new Step(
                          List.of(
                              new StatementCommand(
                                  new StatementCall("SELECT 1"), Kind.QUERY, Rows.RESULT, 0)),
                          Digest.ZERO))),
          this::committed,
          this::decide);
    }

    private void end(Outcome outcome) {
      group.simulation.note(
          "client "
              + number
              + ": transaction "
              + (transactions + 1)
              + " as write "
              + writeSequence
              + " is "
              + outcome);
      if (current != this) {
        throw new AssertionError("a transaction ended twice");
      }
      current = null;
      history.add(
          new ListTransaction(
              number * KEYS_FIRST_VALUE + ++transactions,
              invoked,
              group.simulation.nowMicros(),
              isReadCommitted() ? Promise.SERIALIZABLE_FROM_FIRST_WRITE : Promise.SERIALIZABLE,
              outcome,
              seen));
      next();
    }

    // ---- single commands

    private interface Maker {
      Command make(long clockMillis);
    }

    private void propose(Maker maker, Consumer<CommandResult> then, Runnable again) {
      List<String> leaders = group.leaders();
      if (leaders.isEmpty()) {
        group.simulation.after(chance.between(1_000, 50_000), "client " + number + " looks", again);
        return;
      }
      String leader = chance.pick(leaders);
      ReplicatedLog log = group.logs.get(leader);
      Attempt attempt =
          new Attempt(
              maker.make(group.clockMillis(leader)).encode(),
              result -> {},
              then,
              () ->
                  group.simulation.after(
                      chance.between(1_000, 50_000), "client " + number + " again", again));
      log.propose(log.status().term(), attempt);
    }
  }

  /** One proposal; whoever waits for it may give it up before it ends. */
  private final class Attempt implements CommandProposal {
    private final byte[] command;
    private final Consumer<CommandResult> ended;
    private final Consumer<CommandResult> answered;
    private final Runnable unanswered;
    private boolean over;

    Attempt(
        byte[] command,
        Consumer<CommandResult> ended,
        Consumer<CommandResult> answered,
        Runnable unanswered) {
      this.command = command;
      this.ended = ended;
      this.answered = answered;
      this.unanswered = unanswered;
      group.simulation.after(
          timeoutMicros / 2 + chance.delay(timeoutMicros),
          "transaction client " + number + " waits no longer",
          this::giveUp);
    }

    @Override
    public byte[] command() {
      return command;
    }

    @Override
    public void applied(long index, CommandResult result) {
      ended.accept(result);
      group.answered(index, result);
      boolean first = !over;
      over = true;
      if (first && chance.with(0.1)) {
        // As if the answer had been lost.
        unanswered.run();
      } else if (first) {
        group.guard(() -> answered.accept(result));
      }
    }

    @Override
    public void failed(LogFailure failure) {
      ended.accept(null);
      giveUp();
    }

    private void giveUp() {
      if (!over) {
        over = true;
        unanswered.run();
      }
    }
  }

  /** Returns the digest of a recorded step, otherwise null. */
  private static Digest digestOf(StepOutcome outcome) {
    return outcome instanceof StepOutcome.Recorded recorded ? recorded.seen() : null;
  }
}
