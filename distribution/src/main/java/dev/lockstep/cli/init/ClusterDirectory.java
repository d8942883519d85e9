package dev.lockstep.cli.init;

import dev.lockstep.server.disk.AtomicFile;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.directory.FoundingRequest;
import dev.lockstep.server.node.membership.Founding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The operator's directory for one cluster: its {@link Credentials}, and a {@link NodeDirectory}
 * for each node. Every change is a rename, so a failure leaves no incomplete file or directory in
 * use.
 *
 * @param lifetime how long new certificates of nodes are valid
 */
record ClusterDirectory(Path path, Instant now, Duration lifetime) {
  /**
   * Creates the directory, with the first nodes. If they run on this machine, their data
   * directories are in it, and the cluster is founded at once. Otherwise the first node gets a
   * {@link FoundingRequest}.
   */
  List<NodeDirectory> create(SharedSettings shared, List<String> hosts)
      throws IOException, GeneralSecurityException {
    List<Member> nodes = Hosts.toNodes(hosts, List.of(), 1);
    nodes.forEach(shared::check);
    List<NodeDirectory> created = nodes.stream().map(this::directoryOf).toList();
    try (StagedDirectory out = new StagedDirectory(path)) {
      // Keep the secrets out of any repository that this directory is in.
      out.write(".gitignore", "*\n");
      Credentials credentials = Credentials.create(shared.cluster(), now);
      credentials.writeForOperator(out, path);
      for (NodeDirectory directory : created) {
        Path target = out.resolve(directory.path().getFileName().toString());
        try (StagedDirectory nodeOut = new StagedDirectory(target)) {
          writeCredentials(nodeOut, directory.node(), credentials);
          directory.writeConfiguration(nodeOut, shared, nodes);
          if (directory.node().equals(nodes.get(0))) {
            if (Hosts.isLocal(directory.node())) {
              found(shared, directory.node(), nodeOut.resolve(NodeDirectory.DATA));
            } else {
              nodeOut.write(FoundingRequest.NAME, "");
            }
          }
          nodeOut.commit();
        }
      }
      out.commit();
    }
    return created;
  }

  private static void found(SharedSettings shared, Member node, Path data) throws IOException {
    try {
      Founding.found(shared.cluster(), shared.database(), node, data);
    } catch (NodeStartException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Adds directories for nodes that join the existing ones. */
  List<NodeDirectory> add(List<String> hosts) throws IOException, GeneralSecurityException {
    Inventory existing = Inventory.read(path);
    Credentials credentials = Credentials.read(path);
    List<Member> nodes = Hosts.toNodes(hosts, existing.nodes(), existing.lastNumber() + 1);
    nodes.forEach(existing.shared()::check);
    List<NodeDirectory> added = nodes.stream().map(this::directoryOf).toList();
    for (NodeDirectory directory : added) {
      StagedDirectory.requireAbsent(directory.path());
    }
    for (NodeDirectory directory : added) {
      try (StagedDirectory out = new StagedDirectory(directory.path())) {
        writeCredentials(out, directory.node(), credentials);
        directory.writeConfiguration(out, existing.shared(), existing.nodes());
        addToFoundingRequest(existing, directory.node());
        out.commit();
      }
    }
    return added;
  }

  /** Keeps a first node that is installed again from founding while an added node has data. */
  private static void addToFoundingRequest(Inventory existing, Member added) throws IOException {
    for (NodeDirectory directory : existing.directories()) {
      Path request = directory.path().resolve(FoundingRequest.NAME);
      if (Files.exists(request)) {
        String line = Hosts.clientAddresses(List.of(added)) + "\n";
        AtomicFile.write(request, Path.of(request + ".new"), Files.readString(request) + line);
      }
    }
  }

  /**
   * Replaces all nodes' certificates. Nodes keep their keys, so that only one file changes, and a
   * node never finds a certificate beside a key that does not fit it.
   */
  List<NodeDirectory> renew() throws IOException, GeneralSecurityException {
    List<NodeDirectory> directories = Inventory.read(path).directories();
    CertificateAuthority authority = Credentials.readAuthority(path);
    Map<Path, String> renewed = new LinkedHashMap<>();
    for (NodeDirectory directory : directories) {
      Path file = directory.path().resolve(NodeDirectory.CERTIFICATE);
      X509Certificate old = Pem.readCertificate(file);
      if (!authority.hasSigned(old)) {
        throw new CertificateException(file + " is from another authority");
      }
      renewed.put(
          file, Pem.of(authority.issue(directory.node(), old.getPublicKey(), now, lifetime)));
    }
    for (Map.Entry<Path, String> certificate : renewed.entrySet()) {
      Path file = certificate.getKey();
      AtomicFile.write(file, Path.of(file + ".new"), certificate.getValue());
    }
    return directories;
  }

  private void writeCredentials(StagedDirectory out, Member node, Credentials credentials)
      throws IOException, GeneralSecurityException {
    KeyPair keys = CertificateAuthority.newKeys();
    X509Certificate certificate =
        credentials.authority().issue(node, keys.getPublic(), now, lifetime);
    out.write(NodeDirectory.CERTIFICATE, Pem.of(certificate));
    out.writeSecret(NodeDirectory.KEY, Pem.of(keys.getPrivate()));
    credentials.writeForNode(out);
  }

  /** Names the directory after the host, or after the node if the host is no good file name. */
  private NodeDirectory directoryOf(Member node) {
    String host = node.host();
    boolean unfit = Hosts.isLocal(node) || host.contains(":") || Credentials.FILES.contains(host);
    return new NodeDirectory(path.resolve(unfit ? node.id() : host), node);
  }
}
