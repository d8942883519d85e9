package dev.lockstep.server.cli.admin;

import dev.lockstep.server.backup.BackupFile;
import dev.lockstep.server.backup.BackupManifest;
import dev.lockstep.server.backup.BackupManifest.Form;
import dev.lockstep.server.backup.StoreMirror;
import dev.lockstep.server.backup.StoredBackup;
import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.AdminLoginFlags;
import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.ProgressLine;
import dev.lockstep.server.cli.common.SqliteLibrary;
import dev.lockstep.server.log.SnapshotRules;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.ClusterBackup;
import dev.lockstep.server.node.admin.DatabaseLocator;
import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Copies the database of a running cluster into a file. */
@Command(
    name = "backup",
    description = {
      "Copies the database into a SQLite file while clients continue to write. The copy has"
          + " everything that was acknowledged before. It is read from a follower if there is one.",
      "",
      "FILE.manifest has its checksum and log index. Either both files are complete, or neither"
          + " exists. In a bucket, both names end with a number."
    },
    footer = {
      "",
      "Example:",
      "  lockstep backup db1:7400 shop-monday.db",
      "  lockstep restore shop-monday.db --verify",
      "  lockstep backup db1:7400 s3://backups/shop-monday.db"
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:the backup is complete", "1:it failed; the message says why"})
public final class BackupCommand implements Callable<Integer> {
  private static final int MIB_SHIFT = 20;
  private static final int ANSWER_MILLIS = 30_000;

  @Spec private CommandSpec spec;

  @Parameters(
      index = "0",
      paramLabel = "HOST:PORT",
      description = "Address for clients of any node. The others are found from it.")
  private String address;

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description =
          "The file to create. For s3://BUCKET/PATH it is first created in Java's directory for"
              + " temporary files.")
  private String file;

  @Mixin private DatabaseFlag database;

  @Option(
      names = "--with-system-tables",
      description =
          "Keep Lockstep's own tables: users, rights, sessions and locks. SQL tools show them but"
              + " cannot drop them. They also contain the last answers to clients.")
  private boolean withSystemTables;

  @Option(
      names = "--any-state",
      description =
          "Take the state of the node at this address, however old. For a cluster that has lost its"
              + " majority.")
  private boolean anyState;

  @Option(
      names = "--mib-per-second",
      defaultValue = "" + (SnapshotRules.DEFAULT_BYTES_PER_SECOND >> MIB_SHIFT),
      paramLabel = "MIB",
      description =
          "Highest rate of reading. The node has its own limit (--snapshot-mib-per-second)."
              + " Default: ${DEFAULT-VALUE}.")
  private long mibPerSecond;

  @Mixin private AdminLoginFlags login;

  @Override
  public Integer call() {
    if (mibPerSecond < 1) {
      throw new ParameterException(
          spec.commandLine(), "--mib-per-second " + mibPerSecond + ": at least 1 is needed");
    }
    StoreLocation location = location();
    ProgressLine progress = new ProgressLine(spec.commandLine().getErr(), System.console() != null);
    try {
      BackupManifest made =
          location == null ? makeFile(Path.of(file), progress) : makeInStore(location, progress);
      progress.end();
      spec.commandLine()
          .getOut()
          .printf(
              "%s: %s at index %d, %d bytes, from %s of cluster %s%n",
              file,
              made.database(),
              made.state().index(),
              made.bytes(),
              made.node(),
              made.cluster());
      return ExitCodes.OK;
    } catch (IOException e) {
      progress.end();
      spec.commandLine().getErr().println("lockstep: the backup failed: " + e.getMessage());
      return ExitCodes.FAILED;
    }
  }

  /** Returns the target's location in an object store, or null for a local file. */
  private StoreLocation location() {
    if (!StoreLocation.isUrl(file)) {
      return null;
    }
    try {
      StoreLocation location = StoreLocation.parse(file);
      if (!location.name().isEmpty()) {
        return location;
      }
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
    throw new ParameterException(
        spec.commandLine(), file + " names a bucket only: add the file's name");
  }

  private BackupManifest makeFile(Path target, ProgressLine progress) throws IOException {
    SqliteLibrary.require(target);
    PeerLogin caller = login.open();
    InetSocketAddress node = Addresses.parse(spec.commandLine(), address);
    DatabaseLocator.Located found =
        database.locate(caller, node, ANSWER_MILLIS, spec.commandLine().getErr());
    if (anyState && !found.node().equals(node)) {
      throw new IOException(
          address + " does not serve " + found.name() + "; --any-state needs a node that does");
    }
    return new ClusterBackup(
            new ClusterBackup.Request(
                caller,
                found.node(),
                found.name(),
                target,
                withSystemTables ? Form.STATE : Form.PLAIN,
                anyState,
                mibPerSecond << MIB_SHIFT),
            progress::bytes)
        .run();
  }

  private BackupManifest makeInStore(StoreLocation location, ProgressLine progress)
      throws IOException {
    try (StoreMirror mirror =
        StoreMirror.open(location.parent(), Path.of(System.getProperty("java.io.tmpdir")))) {
      StoredBackup stored = new StoredBackup(location, mirror.store());
      progress.at("asking " + location.parent(), "");
      stored.requireFree();
      Path made = mirror.directory().resolve(location.name());
      BackupManifest says = makeFile(made, progress);
      progress.at("uploading to " + location, "");
      stored.put(new BackupFile(made, says));
      return says;
    }
  }
}
