package dev.lockstep.cli.init;

import dev.lockstep.server.cli.common.Settings;
import dev.lockstep.server.cli.start.SqlModeFlag;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.store.StoreLocation;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The settings that all nodes of a cluster have in common.
 *
 * @param sqlMode empty if the nodes name none, so that only their database knows it
 * @param archive the directory or URL of the continuous archive; empty for none
 */
record SharedSettings(
    String cluster, String database, String sqlMode, String collation, String archive) {
  /** An absolute path that a unit of systemd and a settings file can hold without escapes. */
  private static final Pattern PLAIN_PATH = Pattern.compile("/[^\\p{Cntrl}\"'\\\\%:]+(?<! )");

  /** The directories that the unit hides from the node, with ProtectHome and PrivateTmp. */
  private static final List<String> HIDDEN =
      List.of("/home", "/root", "/run/user", "/tmp", "/var/tmp");

  static SharedSettings of(Settings node) {
    return new SharedSettings(
        node.value("--cluster").orElse(""),
        node.value("--database").orElse(NodeConfig.DEFAULT_DATABASE),
        node.value("--sql-mode").orElse(""),
        node.value("--collation").orElse(NodeConfig.DEFAULT_COLLATION),
        node.value("--archive").orElse(""));
  }

  boolean archivesToDirectory() {
    return !archive.isEmpty() && !StoreLocation.isUrl(archive);
  }

  /** Throws {@link IllegalArgumentException} if the node could not run with these settings. */
  void check(Member node) {
    NodeConfig.checkName("database", database);
    NodeConfig.checkName("cluster", cluster);
    NodeConfig.checkCollation(collation, !sqlMode.equalsIgnoreCase(SqlModeFlag.SQLITE.toString()));
    if (StoreLocation.isUrl(archive)) {
      StoreLocation.parse(archive);
    } else if (archivesToDirectory()) {
      if (!PLAIN_PATH.matcher(archive).matches()) {
        throw new IllegalArgumentException(
            "--archive "
                + archive
                + ": expected s3://BUCKET/PATH, or an absolute path without quotes and without \\ %"
                + " :");
      }
      if (!Hosts.isLocal(node)
          && HIDDEN.stream().anyMatch(Path.of(archive).normalize()::startsWith)) {
        throw new IllegalArgumentException(
            "--archive " + archive + ": the service cannot see " + String.join(", ", HIDDEN));
      }
    }
  }
}
