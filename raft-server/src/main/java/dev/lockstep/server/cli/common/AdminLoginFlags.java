package dev.lockstep.server.cli.common;

import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.Secret;
import dev.lockstep.server.tls.NodeTls;
import dev.lockstep.server.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import javax.net.ssl.SSLSocketFactory;
import picocli.CommandLine.Option;

/** The login and TLS options of administrative commands. */
public final class AdminLoginFlags {
  @Option(
      names = "--user",
      defaultValue = "",
      paramLabel = "NAME",
      description = "User to log in as; needed if the cluster has users.")
  private String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "File whose first line is the user's password.")
  private Path password;

  @Option(
      names = "--tls-ca",
      paramLabel = "FILE",
      description = "PEM file with the nodes' authority; needed if the nodes speak TLS.")
  private Path authority;

  @Option(
      names = "--tls-cert",
      paramLabel = "FILE",
      description = "PEM file with a node's certificate, to be let in as a node.")
  private Path certificate;

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description = "PEM file with the certificate's private key.")
  private Path key;

  /** Whether a user, password file, authority or certificate was given. */
  public boolean areGiven() {
    return !user.isEmpty() || password != null || authority != null || certificate != null;
  }

  /**
   * Loads the credentials from the password and certificate files.
   *
   * @throws IOException if a file cannot be used; the message names the file
   */
  public PeerLogin open() throws IOException {
    SSLSocketFactory sockets = null;
    if (certificate != null || key != null) {
      if (certificate == null || key == null || authority == null) {
        throw new IOException("a certificate needs all of --tls-cert, --tls-key and --tls-ca");
      }
      sockets = NodeTls.open(new TlsFiles(certificate, key, authority)).socketsToNodes();
    } else if (authority != null) {
      sockets = NodeTls.socketsTrusting(authority);
    }
    return new PeerLogin(user, password == null ? null : Secret.read(password), sockets);
  }
}
