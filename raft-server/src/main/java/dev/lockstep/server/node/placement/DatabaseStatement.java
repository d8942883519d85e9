package dev.lockstep.server.node.placement;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.placement.CatalogChanges;
import dev.lockstep.server.placement.DatabaseSummary;
import dev.lockstep.server.placement.NodeChoice;
import dev.lockstep.server.placement.NodeReport;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.write.Outcomes;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import dev.lockstep.sql.syntax.DatabaseCommand;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * One CREATE, ALTER or DROP DATABASE on the leader of the first database. It is a write of the
 * client's session, so a repetition after a failover changes nothing and only goes on waiting.
 */
final class DatabaseStatement {
  private static final long POLL_MILLIS = 40;

  /** How long DROP waits for connections that are just being closed. */
  private static final long CLIENTS_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How long a statement waits for nodes that answer, but lag. */
  private static final long LAG_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The refusals that nodes which do not answer can cause. */
  private static final Set<String> STATES_OF_SILENCE =
      Set.of(SqlState.INSUFFICIENT_RESOURCES.code(), SqlState.NOT_IN_PREREQUISITE_STATE.code());

  private final ClusterCatalog catalog;
  private final ServedDatabase first;
  private final Request request;
  private final ClientMessage.Execute execute;
  private final DatabaseCommand command;

  DatabaseStatement(ClusterCatalog catalog, Request request, DatabaseCommand command) {
    this.catalog = catalog;
    this.first = catalog.first();
    this.request = request;
    this.execute = (ClientMessage.Execute) request.message();
    this.command = command;
  }

  ServerMessage run() throws RefusedException {
    first.requireLeader();
    if (execute.session().isNone()) {
      throw new RefusedException(Failures.sessionRequired());
    }
    Outcomes.requireSequence(execute.sequence());
    RefusedException.throwIfAny(request.await(catalog.catchUp()));
    if (command instanceof DatabaseCommand.Drop drop && !drop.force()) {
      catalog
          .local()
          .named(drop.name())
          .ifPresent(
              entry -> await(CLIENTS_NANOS, () -> catalog.survey().clients(entry.id()) == 0));
    }
    boolean wrote = changeCatalog();
    String warning = command instanceof DatabaseCommand.Create ? awaitCreation() : "";
    if (!(command instanceof DatabaseCommand.Move)) {
      awaitNodes();
    }
    return new ServerMessage.Executed(
        first.replica().appliedIndex(), wrote, List.of(StatementResult.ofCounts(0)), warning);
  }

  private boolean changeCatalog() throws RefusedException {
    catalog.lock();
    try {
      if (first.replica().sessions().lastSequence(execute.session()) == execute.sequence()) {
        // The replica does not run this SQL, but repeats the outcome of the earlier attempt.
        catalog.write(execute.session(), execute.sequence(), "SELECT 1");
        return true;
      }
      NodeChoice choice = catalog.patientChoice();
      if (isRefusedForSilence(choice)) {
        choice = catalog.lastChoice();
      }
      List<DatabaseEntry> changes = changes(choice);
      request.check();
      if (!changes.isEmpty()) {
        catalog.write(execute.session(), execute.sequence(), choice.catalog().change(changes));
      }
      return !changes.isEmpty();
    } catch (StatementException e) {
      throw new RefusedException(Failures.statement(e.error(), 0));
    } finally {
      catalog.unlock();
    }
  }

  private boolean isRefusedForSilence(NodeChoice choice) {
    if (choice.members().stream().allMatch(member -> choice.survey().answers(member.id()))) {
      return false;
    }
    try {
      changes(choice);
      return false;
    } catch (StatementException e) {
      return STATES_OF_SILENCE.contains(e.error().sqlState());
    }
  }

  private List<DatabaseEntry> changes(NodeChoice choice) throws StatementException {
    CatalogChanges rules = new CatalogChanges(first.name(), choice);
    if (command instanceof DatabaseCommand.Create create) {
      return rules.create(
          create, UUID.randomUUID().toString(), first.replica().settings().standardMode());
    }
    return command instanceof DatabaseCommand.Move move
        ? rules.move(move)
        : rules.drop((DatabaseCommand.Drop) command);
  }

  /** Waits until the database is usable. Returns a warning if the client has stopped waiting. */
  private String awaitCreation() throws RefusedException {
    String subject = "database \"" + command.name() + "\" ";
    await(Long.MAX_VALUE, () -> !isCreating() || !first.leads() || first.unavailable() != null);
    if (isCreating()) {
      if (request.isOver()) {
        return subject + "is still being created; see lockstep.all_databases";
      }
      throw new RefusedException(
          Failures.outcomeUnknown(subject + "is still being created", first.topology()));
    }
    DatabaseCatalog now = first.replica().databases();
    if (now.named(command.name()).isEmpty() && !command.name().equals(first.name())) {
      String why = now.lastTombstone(command.name()).map(DatabaseEntry::problem).orElse("");
      // Answer here. A refusal would be replaced by the result of the write, which has succeeded.
      request.answer(
          Failures.statement(
              SqlState.NOT_IN_PREREQUISITE_STATE,
              subject + "was not created: " + (why.isEmpty() ? "it was dropped meanwhile" : why)));
    }
    return "";
  }

  private boolean isCreating() {
    return first
        .replica()
        .databases()
        .named(command.name())
        .filter(entry -> !entry.admitsClients())
        .isPresent();
  }

  /** Waits until the nodes that answer know of the change, and serve no dropped database. */
  private void awaitNodes() {
    DatabaseCatalog now = catalog.local();
    await(
        LAG_NANOS,
        () ->
            catalog.statuses().stream()
                .allMatch(status ->
                    DatabaseSummary.catalogVersion(status) >= now.version()
                        && NodeReport.ofStatus(status).copies().keySet().stream()
                            .noneMatch(now::isDropped)));
  }

  private void await(long nanosMax, BooleanSupplier condition) {
    long begun = System.nanoTime();
    while (!request.isOver() && !condition.getAsBoolean() && System.nanoTime() - begun < nanosMax) {
      request.await(
          new CompletableFuture<Void>().completeOnTimeout(null, POLL_MILLIS, TimeUnit.MILLISECONDS),
          POLL_MILLIS);
    }
  }
}
