package dev.lockstep.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.node.NodeConfig.Member;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;

/** One node's part of a {@link ClusterDirectory}: everything that its machine needs. */
record NodeDirectory(Path path, Member node) {
  static final String SETTINGS = "lockstep.properties";
  static final String CERTIFICATE = "node.crt";
  static final String KEY = "node.key";
  static final String INSTALLER = "install.sh";

  /** The data directory of a node on this machine. */
  static final String DATA = "data";

  private static final String UNIT = "lockstep.service";

  private static final String SETTINGS_TEMPLATE =
      """
      # 'lockstep settings' describes all settings.
      cluster = %s
      database = %s
      %scollation = %s
      node = %s
      address = %s
      # A node without data waits for these nodes, and joins them. No setting founds a cluster.
      join = %s
      data = %s

      # Where the node listens for clients and for other nodes. 0.0.0.0 means all its addresses.
      bind = %s
      node-bind = %s

      tls-cert = %s
      tls-key = %s
      tls-ca = %s
      # Only creates the first administrator. ALTER USER changes the password.
      admin-password-file = %s

      # The console and SQL over HTTPS. Both need a login.
      web-port = %s
      web-bind = %s

      # Metrics and health checks. They need no login, so only this machine reaches them by default.
      http-port = %s
      #http-bind = %s

      # Archives every write, so that any moment can be restored.
      %s
      """;

  private static String address(Member member) {
    return Addresses.text(member.host(), member.raftPort()) + ":" + member.clientPort();
  }

  /**
   * Writes the settings, and for another machine also the service and its installer.
   *
   * @param join the nodes through which this one finds its cluster
   */
  void writeConfiguration(StagedDirectory out, SharedSettings shared, List<Member> join)
      throws IOException {
    out.write(SETTINGS, settings(shared, join));
    if (!Hosts.isLocal(node)) {
      out.write(UNIT, unit(shared));
      out.write(INSTALLER, resource(INSTALLER));
    }
  }

  private String settings(SharedSettings shared, List<Member> join) {
    boolean local = Hosts.isLocal(node);
    String home = local ? path.toAbsolutePath() + "/" : "/etc/lockstep/";
    String bind = Hosts.bindAddress(node);
    return SETTINGS_TEMPLATE.formatted(
        shared.cluster(),
        shared.database(),
        shared.sqlMode().isEmpty() ? "" : "sql-mode = " + shared.sqlMode() + "\n",
        shared.collation(),
        node.id(),
        address(node),
        Hosts.clientAddresses(join),
        local ? home + DATA : "/var/lib/lockstep",
        bind,
        bind,
        home + CERTIFICATE,
        home + KEY,
        home + Credentials.AUTHORITY,
        home + Credentials.ADMIN_PASSWORD,
        Hosts.webPort(node),
        bind,
        Hosts.metricsPort(node),
        bind,
        shared.archive().isEmpty()
            ? "#archive = s3://BUCKET/PATH"
            : "archive = " + shared.archive());
  }

  private static String unit(SharedSettings shared) throws IOException {
    String unit = resource(UNIT);
    return shared.archivesToDirectory()
        ? unit.replace(
            "#ReadWritePaths=/backup", "ReadWritePaths=" + quotedForSystemd(shared.archive()))
        : unit;
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = NodeDirectory.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static String quotedForSystemd(String path) {
    return path.contains(" ") ? '"' + path + '"' : path;
  }
}
