package dev.lockstep.server.cli.doctor;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.cli.common.Findings;
import dev.lockstep.server.node.admin.PeerPorts;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that a cluster's nodes are reachable from this machine and from each other. */
final class PortCheck {
  private final Findings findings;
  private final Map<String, String> reports;

  /** Nodes already reported as down, whose unreachable ports are not reported again. */
  private final Set<String> downNodes;

  /**
   * Creates the check.
   *
   * @param silent the ids of the nodes already reported as not responding
   * @param reports each node's reachability report from {@link PeerPorts}, by node id
   */
  PortCheck(Findings findings, Set<String> silent, Map<String, String> reports) {
    this.findings = findings;
    this.reports = reports;
    this.downNodes = new HashSet<>(silent);
    reports.values().stream()
        .flatMap(String::lines)
        .map(PortCheck::parts)
        .filter(parts -> parts.length == 3 && parts[2].equals(PeerPorts.REACHED))
        .forEach(parts -> downNodes.remove(parts[0]));
  }

  /** Splits a report line into node, address and result. */
  private static String[] parts(String line) {
    return line.split(" ", 3);
  }

  /** Probes the Raft ports from this machine. The client ports have already been checked. */
  void fromHere(List<ClusterMember> members) throws InterruptedException {
    Map<InetSocketAddress, String> owners = new LinkedHashMap<>();
    members.stream()
        .filter(member -> !downNodes.contains(member.id()))
        .forEach(member ->
            owners.put(
                InetSocketAddress.createUnresolved(member.host(), member.raftPort()), member.id()));
    boolean all = true;
    for (Map.Entry<InetSocketAddress, String> attempt :
        PeerPorts.attempt(List.copyOf(owners.keySet())).entrySet()) {
      if (!attempt.getValue().isEmpty()) {
        all = false;
        InetSocketAddress port = attempt.getKey();
        findings.warning(
            "ports",
            "from here %s is not reached at its port for nodes, %s:%d: %s"
                .formatted(
                    owners.get(port), port.getHostString(), port.getPort(), attempt.getValue()),
            "that is right if a firewall lets only nodes through");
      }
    }
    if (all) {
      findings.good(
          "ports",
          downNodes.isEmpty()
              ? "all ports for nodes answer from here"
              : "the other ports for nodes answer from here");
    }
  }

  /** Reports the ports that the nodes cannot reach on each other. */
  void betweenNodes() {
    boolean all = true;
    for (Map.Entry<String, String> report : reports.entrySet()) {
      for (String line : report.getValue().lines().toList()) {
        String[] parts = parts(line);
        if (parts.length == 3
            && !parts[2].equals(PeerPorts.REACHED)
            && !downNodes.contains(parts[0])) {
          all = false;
          findings.bad(
              "ports",
              report.getKey() + " does not reach " + parts[0] + " at " + parts[1] + ": " + parts[2],
              "nodes need both ports of each other: check whether "
                  + parts[0]
                  + " runs, and the firewall between them");
        }
      }
    }
    if (all && reports.size() > 1) {
      findings.good("ports", String.join(", ", reports.keySet()) + " reach each other");
    }
  }
}
