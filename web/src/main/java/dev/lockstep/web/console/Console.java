package dev.lockstep.web.console;

import dev.lockstep.protocol.AdminRequest.ChangeMember;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.cli.admin.ClusterReportText;
import dev.lockstep.server.node.admin.ClusterComparison;
import dev.lockstep.server.node.admin.LeaderCall;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.web.demo.FailoverDemo;
import dev.lockstep.web.server.Account;
import dev.lockstep.web.server.ClusterAddress;
import dev.lockstep.web.server.Handler;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.Routes;
import dev.lockstep.web.server.SessionOptions;
import dev.lockstep.web.server.WebExchange;
import dev.lockstep.web.server.WebService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The HTTP routes of the browser console. Handlers contact the nodes with the caller's credentials,
 * leaving authorization to the nodes. Thread-safe.
 */
public final class Console implements WebService {
  private static final int ANSWER_MILLIS = 40_000;

  private final ClusterAddress cluster;
  private final FailoverDemo demo;
  private final Map<Account, StatusPoller> pollers = new ConcurrentHashMap<>();
  private final BackupDownloads backups = new BackupDownloads();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.factory("lockstep-console"));

  /**
   * Creates the console's routes.
   *
   * @param demo null unless the nodes run in this process for development
   */
  public Console(ClusterAddress cluster, FailoverDemo demo) {
    this.cluster = cluster;
    this.demo = demo;
  }

  @Override
  public void addRoutes(Routes routes) {
    routes.getPublic("/", ConsoleFiles::serve);
    routes.getPublic("/console/*", ConsoleFiles::serve);
    routes.get("/api/cluster", this::report);
    routes.get("/api/history", this::history);
    routes.get("/api/setup", this::describeSetup);
    routes.post("/api/leader", this::transferLeadership);
    routes.post("/api/verify", this::compareContent);
    routes.post(
        "/api/backups", exchange -> backups.prepare(exchange, poller(exchange).reachableNode()));
    routes.download("/api/backup", backups::send);
    routes.download("/api/driver", DriverDownloads::sendJar);
    routes.download("/api/dbeaver", DriverDownloads::sendDbeaverDefinition);
    if (demo != null) {
      routes.get("/api/demo", forAdministrators(demo::report));
      routes.post("/api/demo/start-traffic", forAdministrators(demo::startTraffic));
      routes.post("/api/demo/stop-traffic", forAdministrators(demo::stopTraffic));
      routes.post("/api/demo/start-node", forAdministrators(demo::startNode));
      routes.post("/api/demo/stop-node", forAdministrators(demo::stopNode));
    }
  }

  /** Guards a handler that acts in this process, where no node would check the caller's rights. */
  private Handler forAdministrators(Handler handler) {
    return exchange -> {
      if (!exchange.account().isOfFirstDatabase()) {
        throw HttpException.ofSqlState(
            SqlState.INSUFFICIENT_PRIVILEGE.code(), "the demonstration runs in the first database");
      }
      poller(exchange).requireAdministrator();
      handler.handle(exchange);
    };
  }

  private void describeSetup(WebExchange exchange) throws IOException {
    String driver = DriverDownloads.jar().map(jar -> jar.getFileName().toString()).orElse(null);
    // The browser may know a zone that is too new for this Java.
    String timeZone =
        exchange.parameter("timeZone").filter(SessionOptions::isTimeZone).orElse("UTC");
    exchange.respondJson(json -> {
      json.writeStartObject();
      json.writeBooleanField("development", demo != null && exchange.account().isOfFirstDatabase());
      json.writeBooleanField("tls", cluster.usesTls());
      json.writeStringField("driver", driver);
      json.writeStringField("timeZone", timeZone);
      json.writeEndObject();
    });
  }

  private void history(WebExchange exchange) throws IOException, HttpException {
    String after = exchange.parameter("after").orElse("0");
    if (!after.matches("[0-9]{1,18}")) {
      throw HttpException.badRequest("'after' must be a time in milliseconds since 1970");
    }
    exchange.respondJson(new HistoryJson(poller(exchange).history(Long.parseLong(after))));
  }

  private StatusPoller poller(WebExchange exchange) {
    return pollers.compute(
        exchange.account(),
        (account, known) -> {
          StatusPoller poller = known != null ? known : new StatusPoller(account, threads);
          poller.markUsed(System.nanoTime());
          return poller;
        });
  }

  private void report(WebExchange exchange) throws IOException {
    String json = ClusterReportText.json(poller(exchange).report());
    exchange.respond(200, "application/json", json.getBytes(StandardCharsets.UTF_8));
  }

  private void transferLeadership(WebExchange exchange) throws IOException, HttpException {
    String node = exchange.json().string("node");
    if (poller(exchange).statuses().stream().noneMatch(member -> member.id().equals(node))) {
      throw new HttpException(400, "UNKNOWN_NODE", "the cluster has no such node");
    }
    ClusterMember successor = new ClusterMember(node, "", 0, 0, ClusterMember.Role.VOTER, "");
    LeaderCall.ask(
        exchange.account().peerLogin(),
        List.of(poller(exchange).reachableNode()),
        ServerMessage.Done.class,
        new ChangeMember("", ChangeMember.Change.LEAD, successor, false),
        ANSWER_MILLIS);
    exchange.respondJson(json -> {
      json.writeStartObject();
      json.writeEndObject();
    });
  }

  private void compareContent(WebExchange exchange) throws IOException {
    Account account = exchange.account();
    ClusterComparison.Result result =
        new ClusterComparison(account.peerLogin(), account.database(), ANSWER_MILLIS)
            .run(poller(exchange).reachableNode());
    exchange.respondJson(json -> {
      json.writeStartObject();
      json.writeBooleanField("same", result.same());
      json.writeStringField("text", result.text());
      json.writeObjectFieldStart("missing");
      for (Map.Entry<String, String> node : result.missing().entrySet()) {
        json.writeStringField(node.getKey(), node.getValue());
      }
      json.writeEndObject();
      json.writeEndObject();
    });
  }

  @Override
  public void expire(long nanoTime) {
    for (Account each : pollers.keySet()) {
      pollers.computeIfPresent(
          each,
          (account, poller) -> {
            if (account.isValid() && !poller.isIdle(nanoTime)) {
              return poller;
            }
            poller.close();
            return null;
          });
    }
    backups.expire(nanoTime);
  }

  @Override
  public void close() {
    pollers.values().forEach(StatusPoller::close);
    threads.shutdown();
    backups.close();
    if (demo != null) {
      demo.close();
    }
  }
}
