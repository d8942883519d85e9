package dev.lockstep.server.cli.doctor;

import dev.lockstep.server.cli.common.Settings;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.Secret;
import dev.lockstep.server.tls.NodeTls;
import dev.lockstep.server.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * The addresses, paths and secret files named in a node's settings file.
 *
 * @param data the data directory; null if not set
 * @param self the node's advertised address; null if not set
 * @param others the other members listed in the file
 * @param bind the listen address for clients; empty to use the advertised address
 * @param nodeBind the listen address for other nodes; empty to use the advertised address
 * @param archive the directory or URL of the archive; null if not set
 * @param tls the certificate, key and CA files; null unless all three are set
 * @param clusterSecret the file with the cluster's secret; null if not set
 * @param adminPassword the file with the administrator's password; null if not set
 */
record NodeSettings(
    Path data,
    Member self,
    List<Member> others,
    String bind,
    String nodeBind,
    String archive,
    TlsFiles tls,
    Path clusterSecret,
    Path adminPassword) {

  /**
   * Reads a settings file. Ignores environment variables, because the node may run with a different
   * environment.
   *
   * @param start the {@code start} command, which defines the valid settings
   * @throws CommandLine.ParameterException if the file cannot be read or contains an unknown
   *     setting
   */
  static NodeSettings read(CommandLine start, Path file) {
    Settings settings = Settings.read(start, List.of(Settings.FLAG, file.toString()), Map.of());
    Path certificate = path(settings, "--tls-cert");
    Path key = path(settings, "--tls-key");
    Path authority = path(settings, "--tls-ca");
    Member self = self(settings);
    return new NodeSettings(
        path(settings, "--data"),
        self,
        members(settings).filter(member -> self == null || !member.id().equals(self.id())).toList(),
        settings.value("--bind").orElse(""),
        settings.value("--node-bind").orElse(""),
        settings.value("--archive").orElse(null),
        certificate == null || key == null || authority == null
            ? null
            : new TlsFiles(certificate, key, authority),
        path(settings, "--cluster-secret-file"),
        path(settings, "--admin-password-file"));
  }

  private static Path path(Settings settings, String option) {
    return settings.value(option).map(Path::of).orElse(null);
  }

  private static Member self(Settings settings) {
    String node = settings.value("--node").orElse("");
    return settings
        .value("--address")
        .map(address -> Member.parse(node + "=" + address))
        .or(() -> members(settings).filter(member -> member.id().equals(node)).findFirst())
        .orElse(null);
  }

  private static Stream<Member> members(Settings settings) {
    return Stream.of(settings.value("--members").orElse("").split(","))
        .map(String::strip)
        .filter(member -> !member.isEmpty())
        .map(Member::parse);
  }

  /**
   * Returns the node's advertised host name, or an empty string if the settings file does not
   * specify it.
   */
  String host() {
    return self == null ? "" : self.host();
  }

  /**
   * Returns the private key, secret and password files, which other users must not be able to read.
   */
  List<Path> secrets() {
    return Stream.of(tls == null ? null : tls.key(), clusterSecret, adminPassword)
        .filter(Objects::nonNull)
        .toList();
  }

  /**
   * Returns the node's own credentials.
   *
   * @throws IOException if a file cannot be used; the message names it
   */
  PeerLogin login() throws IOException {
    return new NodeSecurity(
            tls == null ? null : NodeTls.open(tls),
            clusterSecret == null ? null : Secret.read(clusterSecret),
            null,
            false)
        .login();
  }
}
