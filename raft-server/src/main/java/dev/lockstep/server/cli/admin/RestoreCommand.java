package dev.lockstep.server.cli.admin;

import dev.lockstep.server.backup.BackupFile;
import dev.lockstep.server.backup.BackupManifest;
import dev.lockstep.server.backup.BackupSet;
import dev.lockstep.server.backup.BackupSource;
import dev.lockstep.server.backup.HistoryChoice;
import dev.lockstep.server.backup.PointInTime;
import dev.lockstep.server.backup.Verification;
import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.AdminLoginFlags;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.SqliteLibrary;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes the first node of a new cluster, or databases of a running one, from a backup. */
@Command(
    name = "restore",
    description = {
      "Creates the data directory of the first node of a new cluster from a backup. Start this"
          + " node, and let others join it.",
      "",
      "Until others join, this node is the whole cluster. Nodes of the old cluster do not take part"
          + " in it.",
      "",
      "With --into it restores a database into a running cluster instead, and with --all every"
          + " database of a cluster. An interrupted restore can be repeated."
    },
    footer = {
      "",
      "Example:",
      "  lockstep restore shop-monday.db --verify",
      "  lockstep restore shop-monday.db --data data/n1 --cluster shop \\",
      "    --node n1 --address db1:7410:7400",
      "  lockstep restore --archive /backup --to-time 2026-11-28T14:05:00Z --data data/n1 \\",
      "    --cluster shop --node n1 --address db1:7410:7400",
      "  lockstep restore --archive /backup --database billing \\",
      "    --to-time 2026-11-28T14:05:00Z --into db1:7400/billing_monday",
      "  lockstep restore --all --archive /backup --into db1:7400 --replace-original",
      "  lockstep restore s3://backups/shop-monday.db --verify"
    },
    mixinStandardHelpOptions = true,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done",
      "1:the backup is damaged or cannot be restored, or several could be meant",
      "2:wrong options",
      "4:the data directory is not empty, or in use"
    })
public final class RestoreCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description =
          "The backup, also s3://BUCKET/PATH; its manifest is beside it. With --all, the directory"
              + " of 'lockstep backup --all'.")
  private String file;

  @Option(
      names = "--archive",
      paramLabel = "DIR",
      description =
          "Restore from an archive that nodes have written ('lockstep start --archive'): up to its"
              + " end, or to one of the following.")
  private String archive;

  @Option(
      names = "--to-time",
      paramLabel = "TIME",
      description =
          "Leave out everything after this moment, such as 2026-11-28T14:05:00Z or"
              + " 2026-11-28T15:05:00+01:00.")
  private String toTime;

  @Option(
      names = "--to-index",
      paramLabel = "N",
      description = "Leave out everything after this entry of the log.")
  private Long toIndex;

  @Option(
      names = "--verify",
      description =
          "Only check the backup: its checksum and SQLite's integrity check. For an archive, fail"
              + " wherever the restore would, but replay no entries.")
  private boolean verify;

  @Option(
      names = "--allow-other-sqlite",
      description =
          "Replay entries that have no digest of their result although they were archived with"
              + " another version of SQLite. The data may differ from the cluster's.")
  private boolean allowOtherSqlite;

  @Option(
      names = "--ignore-digests",
      description =
          "Go on where the replay has other results than the archive. The data then differs from"
              + " what the archiving node had.")
  private boolean ignoreDigests;

  @Option(
      names = "--into",
      paramLabel = "HOST:PORT/NAME",
      description =
          "Create the database NAME in the cluster of this node, or fill it if it is empty. With"
              + " --all, give no NAME. Files are first made in Java's directory for temporary"
              + " files.")
  private String into;

  @Option(
      names = "--all",
      description = "Restore all databases of the cluster, each under its own name.")
  private boolean all;

  @Option(
      names = "--except",
      paramLabel = "NAME",
      description = "With --all, leave out this database. Can be repeated.")
  private List<String> except = new ArrayList<>();

  @Option(
      names = "--set-back",
      description =
          "With --into, also replace a database that is not empty. Its nodes keep what they had"
              + " until you delete it.")
  private boolean setBack;

  @Option(
      names = "--replace-original",
      description =
          "Record that the restored data takes the place of the original, which must not serve"
              + " again. Without this, the restore is a rehearsal or a copy.")
  private boolean replaceOriginal;

  @Option(
      names = "--history",
      paramLabel = "ID",
      description =
          "The history to take if an archive has several: its id, or the beginning of that. With"
              + " --all it can be repeated.")
  private List<String> histories = new ArrayList<>();

  @Mixin private NewNodeFlags node;
  @Mixin private AdminLoginFlags login;

  @Override
  public Integer call() {
    checkOptions();
    PointInTime.Target target = target();
    ClusterProgress progress = new ClusterProgress(spec.commandLine());
    try (BackupSource source = source()) {
      if (into != null && !all) {
        NodeConfig.checkName("database", intoName());
      }
      Path besideData = node.besideData();
      SqliteLibrary.require(besideData == null ? source.path() : besideData);
      return run(new ArchiveMoment(source, target, verification(), progress));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    } catch (IOException e) {
      progress.tell(e.getMessage());
      return ExitCodes.FAILED;
    }
  }

  private void checkOptions() {
    boolean replays = archive != null;
    refuseIf(
        all && (node.isGiven() || !node.database().isEmpty() || toIndex != null),
        "--all takes --into or --verify, and neither --database nor --to-index");
    refuseIf(
        Stream.of(verify, node.isGiven(), into != null).filter(given -> given).count() != 1,
        "give --verify, or the new node by --data, --cluster, --node and --address, or --into");
    refuseIf(
        into != null && !all && !into.matches("[^/]+/.+"),
        "--into takes a node and the new database's name, such as db1:7400/shop_monday");
    refuseIf(
        into != null && all && into.contains("/"),
        "with --all, --into takes only a node, such as db1:7400");
    refuseIf((file == null) == (archive == null), "give a FILE, or --archive");
    refuseIf(
        (toTime != null || toIndex != null) && !replays,
        "--to-time and --to-index are for a restore from an --archive");
    refuseIf(
        verification() != Verification.STRICT && !replays,
        "--allow-other-sqlite and --ignore-digests are for a restore from an --archive");
    refuseIf(!histories.isEmpty() && !replays, "--history is for a restore from an --archive");
    refuseIf(histories.contains(""), "--history needs an id");
    refuseIf(
        !except.isEmpty() && (!all || (verify && !replays)),
        "--except is for a restore with --all");
    refuseIf(setBack && into == null, "--set-back needs --into");
    refuseIf(replaceOriginal && verify, "--verify replaces nothing: leave out --replace-original");
  }

  private void refuseIf(boolean wrong, String why) {
    if (wrong) {
      throw wrong(why);
    }
  }

  private BackupSource source() throws IOException {
    if (archive != null) {
      return BackupSource.ofArchive(archive, room());
    }
    return all ? BackupSource.ofSet(file, room()) : BackupSource.ofFile(file, room());
  }

  /**
   * Returns the directory for downloads: the data directory's parent if writable, otherwise the
   * system's temporary directory.
   */
  private Path room() {
    Path parent = node.isGiven() ? node.besideData() : null;
    return parent != null && Files.isWritable(parent)
        ? parent
        : Path.of(System.getProperty("java.io.tmpdir"));
  }

  private int run(ArchiveMoment moment) {
    BackupSource source = moment.archive();
    ClusterProgress progress = moment.progress();
    try {
      if (verify) {
        verify(moment);
      } else if (all) {
        restoreAll(moment);
      } else {
        restoreOne(moment);
      }
      return ExitCodes.OK;
    } catch (ParameterException e) {
      throw e;
    } catch (NodeStartException e) {
      progress.tell(source.inWords(e.getMessage()));
      return ExitCodes.of(e);
    } catch (IOException | SQLException | RuntimeException e) {
      progress.tell(source.inWords(e.getMessage()));
      return ExitCodes.FAILED;
    }
  }

  private void verify(ArchiveMoment moment) throws IOException, SQLException {
    ArchiveVerification check = new ArchiveVerification(moment, new HistoryChoice(histories, ""));
    if (archive == null) {
      for (RestoreSource.OfBackup backup : backups(moment.archive(), moment.progress())) {
        moment.progress().done(moment.archive().inWords(backup.verify()));
      }
    } else if (all) {
      check.ofCluster(Set.copyOf(except));
    } else {
      check.ofDatabase(node.database());
    }
  }

  private List<RestoreSource.OfBackup> backups(BackupSource source, ClusterProgress progress)
      throws IOException {
    return (all ? BackupSet.read(source.path()) : List.of(BackupFile.open(source.path())))
        .stream().map(backup -> new RestoreSource.OfBackup(backup, source, progress)).toList();
  }

  private void restoreAll(ArchiveMoment moment) throws IOException, SQLException {
    ClusterProgress progress = moment.progress();
    ClusterRestore restore =
        new ClusterRestore(destination(progress), Set.copyOf(except), replaceOriginal, progress);
    if (archive == null) {
      restore.fromBackups(backups(moment.archive(), progress));
    } else {
      restore.fromArchive(moment, histories);
    }
  }

  private void restoreOne(ArchiveMoment moment)
      throws IOException, SQLException, NodeStartException {
    ClusterProgress progress = moment.progress();
    DatabaseRestore restore =
        new DatabaseRestore(node.database(), histories, replaceOriginal, progress);
    RestoreSource backup = archive == null ? backups(moment.archive(), progress).get(0) : null;
    if (into == null) {
      RestoreSource source = backup != null ? backup : restore.forNewCluster(moment);
      restore.asNewCluster(source, config(source.manifest()));
    } else {
      RestoreDestination destination = destination(progress);
      RestoreSource source =
          backup != null ? backup : restore.forDatabase(moment, destination, intoName());
      restore.into(source, destination, intoName(), setBack);
    }
  }

  private String intoName() {
    return into.substring(into.indexOf('/') + 1);
  }

  private RestoreDestination destination(ClusterProgress progress) throws IOException {
    InetSocketAddress address = Addresses.parse(spec.commandLine(), into.split("/", 2)[0]);
    return new RestoreDestination(login.open(), address, setBack, progress);
  }

  private Verification verification() {
    if (ignoreDigests) {
      return Verification.IGNORE_DIGESTS;
    }
    return allowOtherSqlite ? Verification.ALLOW_OTHER_SQLITE : Verification.STRICT;
  }

  private PointInTime.Target target() {
    if (toTime != null && toIndex != null) {
      throw wrong("give --to-time or --to-index, not both");
    }
    if (toIndex != null) {
      return PointInTime.Target.index(toIndex);
    }
    if (toTime == null) {
      return PointInTime.Target.LATEST;
    }
    try {
      return PointInTime.Target.time(OffsetDateTime.parse(toTime).toInstant());
    } catch (DateTimeParseException e) {
      throw wrong(
          "--to-time '"
              + toTime
              + "' is not a time with its zone, such as 2026-11-28T14:05:00Z or"
              + " 2026-11-28T15:05:00+01:00");
    }
  }

  private ParameterException wrong(String why) {
    return new ParameterException(spec.commandLine(), why);
  }

  private NodeConfig config(BackupManifest manifest) {
    try {
      return node.config(manifest.database());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }
}
