package dev.lockstep.server.cli.admin;

import dev.lockstep.server.backup.BackupFile;
import dev.lockstep.server.backup.BackupManifest;
import dev.lockstep.server.backup.BackupManifest.Form;
import dev.lockstep.server.backup.BackupSet;
import dev.lockstep.server.backup.StoreMirror;
import dev.lockstep.server.backup.StoredBackup;
import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.AdminLoginFlags;
import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.SqliteLibrary;
import dev.lockstep.server.log.SnapshotRules;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.ClusterBackup;
import dev.lockstep.server.node.admin.DatabaseLocator;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.store.DirectoryStore;
import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Copies a database of a running cluster into a file, or all of them into a directory. */
@Command(
    name = "backup",
    description = {
      "Copies the database into a SQLite file while clients continue to write. The copy has"
          + " everything that was acknowledged before. It is read from a follower if there is one.",
      "",
      "FILE.manifest has its checksum and log index. FILE appears only when both are complete. In a"
          + " bucket, both names end with a number."
    },
    footer = {
      "",
      "Example:",
      "  lockstep backup db1:7400 shop-monday.db",
      "  lockstep restore shop-monday.db --verify",
      "  lockstep backup db1:7400 --all monday",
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
      names = "--all",
      description =
          "Copy all databases with their users and settings. FILE is then a new or empty directory."
              + " If this is interrupted, run it again.")
  private boolean all;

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
    if (all && (anyState || spec.commandLine().getParseResult().hasMatchedOption("--database"))) {
      throw new ParameterException(
          spec.commandLine(), "--all takes neither --database nor --any-state");
    }
    StoreLocation location = location();
    ClusterProgress progress = new ClusterProgress(spec.commandLine());
    try {
      if (all) {
        makeSet(location, progress);
      } else {
        BackupManifest made =
            location == null ? makeFile(Path.of(file), progress) : makeInStore(location, progress);
        progress.done(describe(file, made));
      }
      return ExitCodes.OK;
    } catch (IOException e) {
      progress.tell("the backup failed: " + e.getMessage());
      return ExitCodes.FAILED;
    }
  }

  private static String describe(String place, BackupManifest made) {
    return "%s: %s at index %d, %d bytes, from %s of cluster %s"
        .formatted(
            place,
            made.database(),
            made.state().index(),
            made.bytes(),
            made.node(),
            made.cluster());
  }

  /** Returns the target's location in an object store, or null for a local file. */
  private StoreLocation location() {
    if (!StoreLocation.isUrl(file)) {
      return null;
    }
    try {
      StoreLocation location = StoreLocation.parse(file);
      if (all || !location.name().isEmpty()) {
        return location;
      }
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
    throw new ParameterException(
        spec.commandLine(), file + " names a bucket only: add the file's name");
  }

  private BackupManifest makeFile(Path target, ClusterProgress progress) throws IOException {
    SqliteLibrary.require(target);
    PeerLogin caller = login.open();
    InetSocketAddress node = Addresses.parse(spec.commandLine(), address);
    DatabaseLocator.Located found =
        database.locate(caller, node, ANSWER_MILLIS, spec.commandLine().getErr());
    if (anyState && !found.node().equals(node)) {
      throw new IOException(
          address + " does not serve " + found.name() + "; --any-state needs a node that does");
    }
    return copy(caller, found, target, progress);
  }

  private BackupManifest copy(
      PeerLogin caller, DatabaseLocator.Located found, Path target, ClusterProgress progress)
      throws IOException {
    return new ClusterBackup(
            new ClusterBackup.Request(
                caller,
                found.node(),
                found.name(),
                target,
                withSystemTables || all ? Form.STATE : Form.PLAIN,
                anyState,
                mibPerSecond << MIB_SHIFT),
            progress::bytes)
        .run();
  }

  private BackupManifest makeInStore(StoreLocation location, ClusterProgress progress)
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

  private void makeSet(StoreLocation location, ClusterProgress progress) throws IOException {
    if (location != null) {
      try (StoreMirror mirror =
          StoreMirror.open(location, Path.of(System.getProperty("java.io.tmpdir")))) {
        fillSet(mirror.store(), location.toString(), mirror.directory(), progress);
      }
      return;
    }
    Path work = Path.of(file, "cluster.part");
    StateCopy.remove(work);
    try {
      fillSet(new DirectoryStore(Path.of(file)), file, Files.createDirectories(work), progress);
    } finally {
      StateCopy.remove(work);
    }
  }

  private void fillSet(ObjectStore store, String place, Path work, ClusterProgress progress)
      throws IOException {
    SqliteLibrary.require(work);
    PeerLogin caller = login.open();
    InetSocketAddress node = Addresses.parse(spec.commandLine(), address);
    List<String> names = ClusterBackup.databasesOf(caller, node);
    BackupSet set = BackupSet.begin(store, place, work);
    for (String name : names) {
      progress.database(name, names.indexOf(name) + 1, names.size());
      DatabaseLocator.Located found = DatabaseLocator.locate(caller, node, name, ANSWER_MILLIS);
      BackupManifest made = copy(caller, found, set.fileFor(name), progress);
      progress.at("storing it in " + place, "");
      set.add(made);
      progress.done(describe(place + "/" + name + ".db", made));
    }
    set.finish();
    progress.done(place + " is complete: " + String.join(", ", names));
  }
}
