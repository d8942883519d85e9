package dev.lockstep.server.cli.doctor;

import dev.lockstep.server.cli.common.Findings;
import dev.lockstep.server.cli.start.PortProbe;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** Checks the addresses and the archive in the settings of a node that is not running yet. */
final class StartCheck {
  private final Findings findings;

  StartCheck(Findings findings) {
    this.findings = findings;
  }

  void run(NodeSettings settings) {
    if (settings.self() != null) {
      address(settings);
    }
    if (settings.archive() != null && StoreLocation.isUrl(settings.archive())) {
      archive(settings.archive());
    }
  }

  private void address(NodeSettings settings) {
    Member self = settings.self();
    InetAddress own;
    try {
      own = InetAddress.getByName(self.host());
    } catch (UnknownHostException e) {
      findings.bad(
          "address",
          self.host() + " is unknown here",
          "the node cannot listen there: correct its name, DNS, or /etc/hosts");
      return;
    }
    if (own.isLoopbackAddress()
        && settings.nodeBind().isEmpty()
        && settings.others().stream().anyMatch(StartCheck::isElsewhere)) {
      findings.bad(
          "address",
          self.host() + " stands for " + own.getHostAddress() + " here",
          "no other node reaches it: correct /etc/hosts, or give --node-bind and --bind 0.0.0.0");
      return;
    }
    boolean free = isFree("nodes", bound(settings.nodeBind(), self.host()), self.raftPort());
    free &= isFree("clients", bound(settings.bind(), self.host()), self.clientPort());
    if (free) {
      findings.good("address", self.host() + " is this machine's, and the node's ports are free");
    }
  }

  /**
   * Returns the host part of the bind address {@code given}, or {@code host} if {@code given} is
   * empty.
   */
  static String bound(String given, String host) {
    return given.isEmpty() ? host : given.replaceFirst("^([^:]+|\\[.+]):\\d+$", "$1");
  }

  private static boolean isElsewhere(Member other) {
    try {
      return !InetAddress.getByName(other.host()).isLoopbackAddress();
    } catch (UnknownHostException e) {
      // Do not treat an unknown host as a problem, because its name may become resolvable later.
      return false;
    }
  }

  private boolean isFree(String whose, String host, int port) {
    try {
      PortProbe.check(whose, new InetSocketAddress(host, port));
      return true;
    } catch (NodeStartException e) {
      findings.warning(
          "address", e.getMessage(), "right if the node runs already; else it does not start");
      return false;
    }
  }

  /** Tries the store operations that archiving needs, with a temporary object. */
  private void archive(String url) {
    String name = "lockstep-doctor-" + UUID.randomUUID();
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    Path file;
    try {
      file = Files.createTempFile(temporary, name, "");
    } catch (IOException e) {
      // Without a temporary file, the archive cannot be tested. That is only a warning, because the
      // node itself does not need the system's temporary directory.
      findings.warning(
          "archive",
          "not examined: no file can be made in " + temporary,
          "name another directory with JAVA_OPTS=-Djava.io.tmpdir=DIR");
      return;
    }
    try {
      StoreLocation location = StoreLocation.parse(url);
      try (ObjectStore store = ObjectStore.open(location)) {
        store.put(name, Files.writeString(file, name));
        List<String> found;
        try {
          found = store.list(name);
          store.get(name, file);
        } finally {
          store.remove(name);
        }
        if (!found.equals(List.of(name)) || !Files.readString(file).equals(name)) {
          throw new IOException(location + " does not give back what was put there");
        }
      }
      findings.good("archive", location + " is writable and readable");
    } catch (IOException | IllegalArgumentException e) {
      findings.bad("archive", e.getMessage(), "the node would run, and archive nothing");
    } finally {
      if (!file.toFile().delete()) {
        file.toFile().deleteOnExit();
      }
    }
  }
}
