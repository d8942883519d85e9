package dev.lockstep.server.node.placement;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CloseSession;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.node.membership.PeerStatuses;
import dev.lockstep.server.node.runtime.HostedDatabase;
import dev.lockstep.server.placement.NodeChoice;
import dev.lockstep.server.placement.NodeReport;
import dev.lockstep.server.placement.Survey;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/** Reads and writes the catalog in the first database, and surveys the nodes. Thread-safe. */
final class ClusterCatalog {
  /** An administrator's request should not fail because a node is busy for a moment. */
  private static final int PATIENT_MILLIS = 5_000;

  /** How long a statement waits for overloaded nodes before it is refused for their silence. */
  private static final int LAST_CHANCE_MILLIS = 20_000;

  private final HostedDatabase first;
  private final PeerStatuses peers;
  private final PeerStatuses patientPeers;

  /** Held from reading the catalog to storing its change, so that changes seldom conflict. */
  private final ReentrantLock changing = new ReentrantLock(true);

  ClusterCatalog(HostedDatabase first) {
    this.first = first;
    this.peers = new PeerStatuses(first.members(), first.config());
    this.patientPeers = peers.withTimeout(PATIENT_MILLIS);
  }

  ServedDatabase first() {
    return first.latest().served();
  }

  /** Returns this node's catalog. It may be outdated, and is empty during a repair. */
  DatabaseCatalog local() {
    return first().replica().databases();
  }

  /** Returns how long a node may be silent before its copies are replaced; empty for ever. */
  Optional<Duration> replaceCopiesAfter() {
    return first().replica().settings().replaceCopiesAfter();
  }

  /** Completes with null once the local catalog is current, or else with the reason. */
  CompletableFuture<ServerMessage.Failure> catchUp() {
    ServedDatabase database = first();
    CompletableFuture<ServerMessage.Failure> done = new CompletableFuture<>();
    database
        .log()
        .readIndex((index, failure) ->
            done.complete(
                failure == null ? database.unavailable() : database.failureOfRead(failure)));
    return done;
  }

  /** Returns the statuses of the nodes that answer within a second, this node's first. */
  List<Map<String, String>> statuses() {
    return statuses(ask(peers));
  }

  /**
   * Returns the statuses of the other nodes that answer within a second, whatever their history. If
   * one of the needed nodes does not, all get more time.
   */
  Map<String, PeerStatus> ask(Set<String> needed) {
    Map<String, PeerStatus> answers = ask(peers);
    boolean enough =
        first.members().others().stream()
            .allMatch(member -> answers.containsKey(member.id()) || !needed.contains(member.id()));
    return enough ? answers : ask(patientPeers);
  }

  private static Map<String, PeerStatus> ask(PeerStatuses asked) {
    Map<String, PeerStatus> answers = new LinkedHashMap<>();
    Blocking.run(() -> answers.putAll(asked.ask()));
    return answers;
  }

  private List<Map<String, String>> statuses(Map<String, PeerStatus> answers) {
    List<Map<String, String>> statuses = new ArrayList<>();
    answers.forEach((node, status) -> {
      if (status.isFrom(node, first.members().identity().clusterId())) {
        statuses.add(status.values());
      }
    });
    statuses.add(0, first.latest().status().values());
    return statuses;
  }

  Survey survey() {
    return survey(ask(peers));
  }

  /** A node with another history of the first database tells only which histories are replaced. */
  Survey survey(Map<String, PeerStatus> answers) {
    List<NodeReport> reports = statuses(answers).stream().map(NodeReport::ofStatus).toList();
    Stream<NodeReport> all =
        answers.values().stream().map(status -> NodeReport.ofStatus(status.values()));
    return new Survey(reports, Survey.replacedIn(Stream.concat(reports.stream(), all).toList()));
  }

  /** Reads the catalog, and then surveys the nodes. */
  NodeChoice patientChoice() {
    return choice(patientPeers);
  }

  /** As {@link #patientChoice}, but waits much longer. A node that is stopped causes no wait. */
  NodeChoice lastChoice() {
    return choice(peers.withTimeout(LAST_CHANCE_MILLIS));
  }

  private NodeChoice choice(PeerStatuses asked) {
    return new NodeChoice(local(), first.members().list().members(), survey(ask(asked)));
  }

  void lock() {
    Blocking.run(changing::lock);
  }

  void unlock() {
    changing.unlock();
  }

  /** Stores the node's own change, unless the catalog is no longer {@code basis}. */
  void store(DatabaseCatalog basis, List<DatabaseEntry> changes) throws RefusedException {
    lock();
    try {
      if (changes.isEmpty() || local().version() != basis.version()) {
        return;
      }
      SessionId session = SessionId.random();
      propose(new OpenSession(first.name(), session, first().clockMillis()));
      try {
        write(session, 1, basis.change(changes));
      } finally {
        propose(new CloseSession(first.name(), session, first().clockMillis()));
      }
    } finally {
      unlock();
    }
  }

  /** Runs a session's write. If it was applied before, returns or throws its first result. */
  ServerMessage write(SessionId session, long sequence, String sql) throws RefusedException {
    StatementCommand statement =
        new StatementCommand(new StatementCall(sql), StatementCommand.Kind.DEFINITION);
    return propose(
        new ExecuteCommand(
            first.name(),
            session,
            sequence,
            first().clockMillis(),
            first().nextSeed(),
            false,
            List.of(statement)));
  }

  private ServerMessage propose(Command command) throws RefusedException {
    ServedDatabase database = first();
    CompletableFuture<ServerMessage> done = new CompletableFuture<>();
    database
        .log()
        .propose(
            database.log().status().term(),
            CommandProposal.of(
                command,
                (result, index) -> done.complete(Failures.answer(index, result)),
                failure -> done.complete(Failures.of(failure, database.topology()))));
    ServerMessage answer = Blocking.join(done);
    if (answer instanceof ServerMessage.Failure failure) {
      throw new RefusedException(failure);
    }
    return answer;
  }
}
