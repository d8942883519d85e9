package dev.lockstep.server.cli.admin;

import dev.lockstep.server.backup.ArchiveSurvey;
import dev.lockstep.server.backup.ArchivedDatabases;
import dev.lockstep.server.backup.BackupException;
import dev.lockstep.server.backup.BackupFile;
import dev.lockstep.server.backup.BackupManifest;
import dev.lockstep.server.backup.BackupSource;
import dev.lockstep.server.backup.PointInTime;
import dev.lockstep.server.backup.Verification;
import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.AdminLoginFlags;
import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.ProgressLine;
import dev.lockstep.server.cli.common.SqliteLibrary;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.admin.DatabaseUpload;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.NewerFormatException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes the first node of a new cluster, or a database of a running one, from a backup. */
@Command(
    name = "restore",
    description = {
      "Creates the data directory of the first node of a new cluster from a backup. Start this"
          + " node, and let others join it.",
      "",
      "Until others join, this node is the whole cluster. Nodes of the old cluster do not take part"
          + " in it.",
      "",
      "With --into it creates a new database in a running cluster instead."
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
      "  lockstep restore s3://backups/shop-monday.db --verify"
    },
    mixinStandardHelpOptions = true,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done",
      "1:the backup is damaged or cannot be restored; the directory is unchanged",
      "2:wrong options",
      "4:the data directory is not empty, or in use"
    })
public final class RestoreCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description = "The backup, also s3://BUCKET/PATH; its manifest is beside it.")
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
          "Only check the backup: its checksum, SQLite's integrity check, and for an archive"
              + " whether entries are missing.")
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
          "Create the database NAME in the cluster of this node. The file is first made in Java's"
              + " directory for temporary files.")
  private String into;

  @Mixin private NewNodeFlags node;
  @Mixin private AdminLoginFlags login;

  @Override
  public Integer call() {
    if (Stream.of(verify, node.isGiven(), into != null).filter(given -> given).count() != 1) {
      throw wrong(
          "give --verify, or the new node by --data, --cluster, --node and --address, or --into");
    }
    if (into != null && !into.matches("[^/]+/.+")) {
      throw wrong("--into takes a node and the new database's name, such as db1:7400/shop_monday");
    }
    if ((file == null) == (archive == null)) {
      throw wrong("give a FILE, or --archive");
    }
    if ((toTime != null || toIndex != null) && (archive == null || verify)) {
      throw wrong("--to-time and --to-index are for a restore from an --archive");
    }
    if (verification() != Verification.STRICT && (archive == null || verify)) {
      throw wrong("--allow-other-sqlite and --ignore-digests are for a restore from an --archive");
    }
    PointInTime.Target target = target();
    try (BackupSource source = source()) {
      if (into != null) {
        NodeConfig.checkName("database", into.substring(into.indexOf('/') + 1));
      }
      Path besideData = node.besideData();
      SqliteLibrary.require(besideData == null ? source.path() : besideData);
      return restore(source, target);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    } catch (IOException e) {
      return failed(e.getMessage(), ExitCodes.FAILED);
    }
  }

  private BackupSource source() throws IOException {
    return archive == null
        ? BackupSource.ofFile(file, room())
        : BackupSource.ofArchive(archive, room());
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

  private int restore(BackupSource source, PointInTime.Target target) {
    ProgressLine progress = new ProgressLine(spec.commandLine().getErr(), System.console() != null);
    try {
      String done;
      if (archive == null) {
        done = ofFile(source, progress);
      } else if (verify) {
        done =
            ArchiveSurvey.of(
                source.path(),
                archivedDatabase(source),
                source,
                what -> progress.at(source.inWords(what), ""));
      } else {
        done = ofArchive(source, target, progress);
      }
      progress.end();
      spec.commandLine().getOut().println(source.inWords(done));
      return ExitCodes.OK;
    } catch (ParameterException e) {
      throw e;
    } catch (NodeStartException e) {
      progress.end();
      return failed(source.inWords(e.getMessage()), ExitCodes.of(e));
    } catch (IOException | SQLException | RuntimeException e) {
      progress.end();
      return failed(source.inWords(e.getMessage()), ExitCodes.FAILED);
    }
  }

  private String ofFile(BackupSource source, ProgressLine progress)
      throws IOException, SQLException, NodeStartException {
    BackupFile backup = BackupFile.open(source.path());
    BackupManifest manifest = backup.manifest();
    if (into != null && !List.of("", manifest.database()).contains(node.database())) {
      throw new BackupException(
          file + " is a backup of " + manifest.database() + ", not of " + node.database());
    }
    RestoreTarget destination = verify ? null : destination(manifest);
    progress.at("checking the backup", "");
    source.fetch(backup.file());
    backup.verify();
    if (verify) {
      return backup.file() + " is whole" + upTo(manifest.state());
    }
    try {
      // Show the user the log index at which the backup was taken, not that of the new cluster. The
      // new log starts at index 1 if the backup is a plain SQLite file, which would look like data
      // loss.
      return destination.create(backup::copyTo, progress) + upTo(manifest.state());
    } catch (NewerFormatException e) {
      throw new BackupException(
          file
              + " was made by Lockstep "
              + backup.manifest().lockstepVersion()
              + ": "
              + e.getMessage(),
          e);
    }
  }

  private String ofArchive(BackupSource source, PointInTime.Target target, ProgressLine progress)
      throws IOException, SQLException, NodeStartException {
    PointInTime moment =
        new PointInTime(
            source.path(),
            source,
            target,
            verification(),
            state ->
                progress.at(
                    "applying log entries", ": at index " + state.index() + ", " + timeOf(state)));
    List<BackupFile> bases = moment.bases(archivedDatabase(source));
    RestoreTarget destination = destination(bases.get(0).manifest());
    progress.at("checking the base backup", "");
    AtomicReference<AppliedState> reached = new AtomicReference<>();
    String done = destination.create(made -> reached.set(moment.run(bases, made)), progress);
    return done + upTo(reached.get());
  }

  /** Returns which database to read from the archive; empty if none is chosen. */
  private String archivedDatabase(BackupSource source) throws IOException {
    List<String> others = new ArchivedDatabases(source.path()).furtherNames();
    if (node.database().isEmpty() && !others.isEmpty() && !verify) {
      spec.commandLine().getErr().println(DatabaseFlag.notice("the first database", others));
    }
    // If there is nothing to choose from, --database only names the new cluster's database.
    return others.isEmpty() && node.isGiven() ? "" : node.database();
  }

  private RestoreTarget destination(BackupManifest manifest) throws IOException {
    if (into == null) {
      NodeConfig config = config(manifest);
      if (!config.database().equals(manifest.database())) {
        spec.commandLine()
            .getErr()
            .printf(
                "lockstep: restoring %s under the name %s%n",
                manifest.database(), config.database());
      }
      return new RestoreTarget.NewNode(config);
    }
    String[] parts = into.split("/", 2);
    InetSocketAddress address = Addresses.parse(spec.commandLine(), parts[0]);
    return new RestoreTarget.NewDatabase(
        DatabaseUpload.prepare(login.open(), address, parts[1]), manifest.database(), parts[1]);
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

  private static String upTo(AppliedState state) {
    return ", with everything up to index "
        + state.index()
        + (state.clockMillis() == 0 ? "" : ", " + timeOf(state));
  }

  private static Instant timeOf(AppliedState state) {
    return Instant.ofEpochMilli(state.clockMillis());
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

  private int failed(String why, int exitCode) {
    spec.commandLine().getErr().println("lockstep: " + why);
    return exitCode;
  }
}
