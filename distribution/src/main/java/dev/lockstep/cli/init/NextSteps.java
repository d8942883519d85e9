package dev.lockstep.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.node.NodeConfig.Member;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;

/** Tells the operator what was written, and which commands to run next. It prints no secret. */
record NextSteps(ClusterDirectory cluster, PrintWriter out) {
  private static final int FAULT_TOLERANT_NODES_MIN = 3;

  void afterCreation(SharedSettings shared, List<NodeDirectory> created) {
    List<Member> nodes = created.stream().map(NodeDirectory::node).toList();
    Member first = nodes.get(0);
    out.printf(
        "Wrote the directory %s for the database %s, SQL mode %s.%n",
        cluster.path(), shared.database(), shared.sqlMode());
    out.printf(
        "Keep it safe: whoever has %s can become a node.%n", file(Credentials.AUTHORITY_KEY));
    printExpiry();
    if (nodes.size() < FAULT_TOLERANT_NODES_MIN) {
      out.println("With fewer than three nodes, the cluster stops when one fails.");
    }
    printStart(created);
    if (!Hosts.isLocal(first)) {
      out.printf("When all nodes run, %s founds the cluster.%n", first.host());
    }
    printStatus(first);
    out.printf("%nCreate the users app and migrations:%n");
    out.printf("  lockstep sql %s -f %s%n", asAdmin(first), quoted(file(Credentials.USERS)));
    out.printf(
        "%nConnect with %s or %s:%n",
        file(Credentials.APP_PASSWORD), file(Credentials.MIGRATIONS_PASSWORD));
    out.printf("  %s%n", url(shared, nodes));
    out.printf("%nOpen the console as admin, with %s:%n", file(Credentials.ADMIN_PASSWORD));
    out.printf("  https://%s/%n", Addresses.text(first.host(), Hosts.webPort(first)));
    out.printf("%nBack up all databases with their users, into a new directory:%n");
    out.printf("  lockstep backup %s --all first-backup%n", asAdmin(first));
  }

  void afterAddition(List<NodeDirectory> added) {
    for (NodeDirectory directory : added) {
      out.printf(
          "Wrote %s for the node %s, which joins when it starts.%n",
          directory.path(), directory.node().id());
    }
    printStart(added);
    printStatus(added.get(0).node());
    out.printf(
        "%nOn the other nodes, append this to the setting join, if they have it. It helps a node%n"
            + "that has lost its disk to find the cluster:%n");
    out.printf("  ,%s%n", Hosts.clientAddresses(added.stream().map(NodeDirectory::node).toList()));
  }

  void afterRenewal(List<NodeDirectory> renewed) {
    for (NodeDirectory directory : renewed) {
      out.printf("Renewed %s.%n", directory.path().resolve(NodeDirectory.CERTIFICATE));
    }
    printExpiry();
    out.println("Nodes read a new certificate without a restart.");
    if (!Hosts.isLocal(renewed.get(0).node())) {
      out.printf("%nInstall the certificates:%n");
      renewed.forEach(directory -> printInstallation(directory, ""));
    }
  }

  private void printExpiry() {
    out.printf(
        "The certificates expire on %s. Run 'lockstep init --renew' before then.%n",
        LocalDate.ofInstant(cluster.now().plus(cluster.lifetime()), ZoneOffset.UTC));
  }

  private void printStart(List<NodeDirectory> directories) {
    String version =
        Objects.requireNonNullElse(getClass().getPackage().getImplementationVersion(), "VERSION");
    out.printf("%nStart each node:%n");
    for (NodeDirectory directory : directories) {
      if (Hosts.isLocal(directory.node())) {
        out.printf(
            "  lockstep start --config %s > %s 2>&1 &%n",
            quoted(directory.path().resolve(NodeDirectory.SETTINGS)),
            quoted(directory.path().resolve("node.log")));
      } else {
        printInstallation(directory, " lockstep-" + version + ".tar.gz");
        out.printf("  ssh -t %s sudo systemctl enable --now lockstep%n", directory.node().host());
      }
    }
  }

  private void printStatus(Member node) {
    out.printf("%nRepeat this until it lists all nodes, and reports no problem:%n");
    out.printf("  lockstep status %s%n", asAdmin(node));
  }

  /**
   * Prints the commands that bring a node's files to its machine.
   *
   * @param program a space and the name of the distribution, or empty if it is installed
   */
  private void printInstallation(NodeDirectory directory, String program) {
    String host = directory.node().host();
    String name = quoted(directory.path().getFileName());
    String remoteHome = (host.contains(":") ? "[" + host + "]" : host) + ":";
    out.printf("  scp -r %s%s %s%n", quoted(directory.path()), program, quoted(remoteHome));
    out.printf(
        "  ssh -t %s \"sudo sh %s/%s%s && rm -r %s\"%n",
        host, name, NodeDirectory.INSTALLER, program, name);
  }

  private String url(SharedSettings shared, List<Member> nodes) {
    String authority = URLEncoder.encode(file(Credentials.AUTHORITY).toString(), UTF_8);
    return "jdbc:lockstep://%s/%s?sslrootcert=%s"
        .formatted(
            Hosts.clientAddresses(nodes),
            shared.database(),
            authority.replace("%2F", "/").replace("+", "%20"));
  }

  /** Returns a node's address, and the argument that reads the administrator's login. */
  private String asAdmin(Member node) {
    return quoted(Hosts.clientAddresses(List.of(node)))
        + " @"
        + quoted(file(Credentials.ADMIN_LOGIN));
  }

  private Path file(String name) {
    return cluster.path().resolve(name);
  }

  /** Quotes a word for the shell, if it needs that. */
  private static String quoted(Object word) {
    String text = word.toString();
    return text.matches("[\\w./:-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
