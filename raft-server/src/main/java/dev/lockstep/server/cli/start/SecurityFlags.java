package dev.lockstep.server.cli.start;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.Secret;
import dev.lockstep.server.tls.NodeTls;
import dev.lockstep.server.tls.TlsException;
import dev.lockstep.server.tls.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The TLS and authentication options of a node. */
final class SecurityFlags {
  @Option(
      names = "--tls-cert",
      paramLabel = "FILE",
      description =
          "PEM file with the node's certificate and any intermediate ones. Both ports then speak"
              + " TLS only. Changed files are read again.")
  private Path certificate;

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description = "PEM file with the certificate's private key, without a password.")
  private Path key;

  @Option(
      names = "--tls-ca",
      paramLabel = "FILE",
      description =
          "PEM file with the authority of the nodes' certificates. Use it for nothing else: whoever"
              + " has such a certificate is a node.")
  private Path authority;

  @Option(
      names = "--cluster-secret-file",
      paramLabel = "FILE",
      description =
          "Secret by which nodes recognise each other without TLS. The same on all nodes.")
  private Path clusterSecret;

  @Option(
      names = "--admin-password-file",
      paramLabel = "FILE",
      description =
          "File with the password of the user admin, who is created if the cluster has no"
              + " administrator yet.")
  private Path adminPassword;

  @Option(
      names = "--insecure",
      description =
          "Allow clients without a login at any address, as long as the cluster has no users.")
  private boolean insecure;

  boolean isInsecure() {
    return insecure;
  }

  /**
   * Returns the paths of the TLS certificate, key and CA files, or empty if TLS is not configured.
   */
  Optional<TlsFiles> tlsFiles() {
    return Optional.ofNullable(certificate).map(given -> new TlsFiles(given, key, authority));
  }

  /**
   * Rejects settings that would accidentally allow unauthenticated access to the node.
   *
   * @throws IllegalArgumentException if the settings are unsafe; the message suggests a remedy
   */
  void check(NodeConfig config) {
    NodeSecurity security = config.security();
    if (security.loginRequired() && config.members().size() > 1 && !security.knowsNodes()) {
      throw new IllegalArgumentException(
          "the nodes must authenticate each other: give all of them certificates (--tls-cert,"
              + " --tls-key, --tls-ca), or the same --cluster-secret-file");
    }
    String host = config.bindHost().isEmpty() ? config.self().host() : config.bindHost();
    if (!insecure && !security.loginRequired() && !isLoopback(host)) {
      throw new IllegalArgumentException(
          "clients could connect to "
              + host
              + ", which others may reach, without a login: give --admin-password-file, with"
              + " --tls-cert, --tls-key and --tls-ca if possible; or --insecure, if only trusted"
              + " machines can reach this address");
    }
    if (!insecure && !security.loginRequired() && !isLoopback(config.self().host())) {
      throw new IllegalArgumentException(
          "anybody who reaches "
              + config.self().host()
              + ":"
              + config.self().raftPort()
              + " could take part as a node: give --tls-cert, --tls-key and --tls-ca, or"
              + " --cluster-secret-file; or --insecure, if only trusted machines can reach this"
              + " address");
    }
  }

  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      // Treat an unknown host as safe here. The node reports the unknown host when it starts.
      return true;
    }
  }

  /**
   * Reads the certificate and secret files.
   *
   * @throws IllegalArgumentException if a file is missing or unusable; the message names the file
   * @throws TlsException if the certificate is currently unusable, which may be temporary
   */
  NodeSecurity open() throws TlsException {
    try {
      boolean any = certificate != null || key != null || authority != null;
      if (any && (certificate == null || key == null || authority == null)) {
        throw new IllegalArgumentException("TLS needs all of --tls-cert, --tls-key and --tls-ca");
      }
      // Reject client-initiated TLS renegotiation, which could be repeated to overload the node.
      // The JDK reads this property when its TLS classes load.
      System.getProperties().putIfAbsent("jdk.tls.rejectClientInitiatedRenegotiation", "true");
      return new NodeSecurity(
          any ? NodeTls.open(new TlsFiles(certificate, key, authority)) : null,
          clusterSecret == null ? null : Secret.read(clusterSecret),
          adminPassword == null ? null : Secret.readNewPassword(adminPassword),
          !insecure && (any || clusterSecret != null || adminPassword != null));
    } catch (TlsException e) {
      throw e;
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }
}
