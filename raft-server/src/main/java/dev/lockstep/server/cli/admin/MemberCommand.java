package dev.lockstep.server.cli.admin;

import dev.lockstep.protocol.AdminRequest.ChangeMember;
import dev.lockstep.protocol.AdminRequest.ChangeMember.Change;
import dev.lockstep.protocol.AdminRequest.GetMembers;
import dev.lockstep.protocol.AdminResponse.Members;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.AdminLoginFlags;
import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.admin.DatabaseLocator;
import dev.lockstep.server.node.admin.LeaderCall;
import dev.lockstep.server.node.admin.LeaderWait;
import dev.lockstep.server.request.ClusterDatabases;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/**
 * The {@code lockstep member} command, which lists and changes a cluster's members through any
 * node.
 */
@Command(
    name = "member",
    description =
        "Shows and changes the members of a running cluster. HOST:PORT is any node's address for"
            + " clients; the leader is found from it.",
    mixinStandardHelpOptions = true)
public final class MemberCommand implements Runnable {
  private static final int ANSWER_MILLIS = 40_000;

  /** How long an election may take. */
  private static final long ELECTION_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  @Spec private CommandSpec spec;

  @Option(
      names = "--wait-seconds",
      defaultValue = "60",
      scope = ScopeType.INHERIT,
      paramLabel = "S",
      description =
          "How long to wait until a change has taken effect. Afterwards it continues in the"
              + " background. Default: ${DEFAULT-VALUE}.")
  private int waitSeconds;

  /**
   * The addresses of all known members. They are fallbacks for the node named on the command line,
   * which this command may be removing.
   */
  private List<InetSocketAddress> others = List.of();

  private PeerLogin login;

  /**
   * The timeout for finding a leader. It is raised after a membership change, which may trigger an
   * election.
   */
  private long leaderNanos = ELECTION_NANOS;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "one of list, add, remove, promote and transfer is needed");
  }

  @Command(
      name = "list",
      description = "Prints the members, and what the leader knows of them.",
      mixinStandardHelpOptions = true)
  int list(
      @Mixin AdminLoginFlags flags,
      @Mixin DatabaseFlag database,
      @Parameters(paramLabel = "HOST:PORT") String given) {
    return report(
        flags,
        () -> {
          String node = locate(database, given);
          try {
            print(members(node));
          } catch (IOException e) {
            InetSocketAddress address = Addresses.parse(spec.commandLine(), node);
            try (AdminClient client =
                AdminClient.open(
                        login, address.getHostString(), address.getPort(), "", ANSWER_MILLIS)
                    .client()) {
              print(client.ask(Members.class, new GetMembers()));
            }
            throw e;
          }
        });
  }

  @Command(
      name = "add",
      description = "Adds a node that was started with --join and --await-add.",
      mixinStandardHelpOptions = true)
  int add(
      @Mixin AdminLoginFlags flags,
      @Parameters(paramLabel = "HOST:PORT") String node,
      @Parameters(paramLabel = "ID=HOST:RAFTPORT:CLIENTPORT") String member,
      @Option(names = "--learner", description = "Without a vote.") boolean learner) {
    ClusterMember added;
    try {
      Member parsed = Member.parse(member);
      added =
          new ClusterMember(
              parsed.id(),
              parsed.host(),
              parsed.raftPort(),
              parsed.clientPort(),
              learner ? Role.LEARNER : Role.VOTER,
              "");
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
    return change(flags, node, Change.ADD, added, false);
  }

  @Command(
      name = "remove",
      description = "Removes a member, whether it runs or not. A leader hands over first.",
      mixinStandardHelpOptions = true)
  int remove(
      @Mixin AdminLoginFlags flags,
      @Parameters(paramLabel = "HOST:PORT") String node,
      @Parameters(paramLabel = "ID") String id,
      @Option(
              names = "--force",
              description =
                  "Remove it even if too many of the others do not answer at their ports for"
                      + " clients.")
          boolean force) {
    return change(flags, node, Change.REMOVE, named(id), force);
  }

  @Command(
      name = "promote",
      description = "Gives a learner a vote, as soon as it has caught up.",
      mixinStandardHelpOptions = true)
  int promote(
      @Mixin AdminLoginFlags flags,
      @Parameters(paramLabel = "HOST:PORT") String node,
      @Parameters(paramLabel = "ID") String id) {
    return change(flags, node, Change.PROMOTE, named(id), false);
  }

  @Command(
      name = "transfer",
      description =
          "Makes another member the leader: the given one, or the one that is most up to date.",
      mixinStandardHelpOptions = true)
  int transfer(
      @Mixin AdminLoginFlags flags,
      @Mixin DatabaseFlag database,
      @Parameters(paramLabel = "HOST:PORT") String given,
      @Parameters(paramLabel = "ID", arity = "0..1", defaultValue = "") String id) {
    return report(
        flags,
        () -> {
          String node = locate(database, given);
          request(node, new ChangeMember("", Change.LEAD, named(id), false));
          out().println(members(node).leader() + " leads");
        });
  }

  /** Directs all further requests to the chosen database, and returns a node that has it. */
  private String locate(DatabaseFlag database, String node) throws IOException {
    DatabaseLocator.Located found =
        database.locate(
            login,
            Addresses.parse(spec.commandLine(), node),
            ANSWER_MILLIS,
            spec.commandLine().getErr());
    login = found.login();
    return Addresses.text(found.node().getHostString(), found.node().getPort());
  }

  private static ClusterMember named(String id) {
    return new ClusterMember(id, "", 0, 0, Role.VOTER, "");
  }

  private int change(
      AdminLoginFlags flags, String node, Change change, ClusterMember member, boolean force) {
    return report(
        flags,
        () -> {
          members(node);
          request(node, new ChangeMember("", change, member, force));
          print(awaitSettled(node));
        });
  }

  private void request(String node, ChangeMember change) throws IOException {
    askWhileBusy(node, change);
    leaderNanos = Math.max(ELECTION_NANOS, TimeUnit.SECONDS.toNanos(waitSeconds));
  }

  private void askWhileBusy(String node, ChangeMember change) throws IOException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(waitSeconds);
    String shown = "";
    while (true) {
      try {
        ask(node, ServerMessage.Done.class, change);
        return;
      } catch (AdminClient.RefusedException e) {
        if (e.failure().kind() != FailureKind.BUSY) {
          throw e;
        }
        if (System.nanoTime() - deadline > 0) {
          throw new IOException(
              e.getMessage()
                  + (e.getMessage().contains(ClusterDatabases.MOVING_OFF)
                      ? "; the moves go on, so repeat this command later"
                      : "; nothing was changed"),
              e);
        }
        if (!shown.equals(e.getMessage())) {
          shown = e.getMessage();
          spec.commandLine().getErr().println(shown + "; trying again");
        }
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** An action that sends requests to nodes. */
  private interface Call {
    void run() throws IOException;
  }

  private int report(AdminLoginFlags flags, Call call) {
    if (waitSeconds < 0) {
      throw new ParameterException(
          spec.commandLine(), "--wait-seconds " + waitSeconds + ": at least 0 is needed");
    }
    try {
      login = flags.open();
      call.run();
      out().flush();
      return ExitCodes.OK;
    } catch (IOException e) {
      spec.commandLine().getErr().println("lockstep: " + e.getMessage());
      return ExitCodes.FAILED;
    }
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private <T extends ServerMessage> T ask(String node, Class<T> expected, ClientMessage request)
      throws IOException {
    List<InetSocketAddress> all = new ArrayList<>(others);
    all.add(0, Addresses.parse(spec.commandLine(), node));
    return LeaderWait.repeat(
        leaderNanos, () -> LeaderCall.ask(login, all, expected, request, ANSWER_MILLIS));
  }

  private Members members(String node) throws IOException {
    Members known = ask(node, Members.class, new GetMembers());
    others =
        known.members().stream()
            .map(member -> new InetSocketAddress(member.host(), member.clientPort()))
            .toList();
    return known;
  }

  /** Polls until the membership change is complete. The leader may change meanwhile. */
  private Members awaitSettled(String node) throws IOException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(waitSeconds);
    while (true) {
      Members known = members(node);
      if (known.settled()) {
        return known;
      }
      if (System.nanoTime() - deadline > 0) {
        throw new IOException(
            "the change is agreed on, but has not taken effect within "
                + waitSeconds
                + " s; the cluster continues, see 'lockstep member list'");
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private void print(Members known) {
    PrintWriter out = out();
    out.println("cluster " + known.cluster() + ", id " + known.clusterId());
    out.printf("%-12s %-9s %-28s %s%n", "NODE", "ROLE", "NODES REACH IT AT", "CLIENTS");
    for (ClusterMember member : known.members()) {
      String role =
          member.id().equals(known.leader())
              ? "leader"
              : member.role().name().toLowerCase(Locale.ROOT);
      out.printf(
          "%-12s %-9s %-28s %s%n",
          member.id(),
          role,
          Addresses.text(member.host(), member.raftPort()),
          Addresses.text(member.host(), member.clientPort()));
    }
    if (!known.settled() && !known.leader().isEmpty()) {
      out.println("a change is in progress");
    }
  }
}
