package dev.lockstep.server.cli.admin;

import dev.lockstep.protocol.History;
import dev.lockstep.server.backup.BackupFile;
import dev.lockstep.server.backup.BackupManifest;
import dev.lockstep.server.backup.FileFetcher;
import dev.lockstep.server.backup.PointInTime;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.snapshot.InitialState;
import dev.lockstep.server.state.snapshot.Provenance;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One database in a backup or an archive, from which {@code lockstep restore} makes a file. */
interface RestoreSource {
  /** Returns the manifest of the backup, or of the base backup. */
  BackupManifest manifest();

  /** Returns the file of the backup, or of the base backup. */
  Path file();

  /** Checks what can be checked before anything is created. */
  void check() throws IOException;

  /** Creates the file, after {@link #check}, and returns its position in the original's log. */
  AppliedState write(Path file) throws IOException, SQLException;

  /**
   * Creates the file, and finds out where it comes from.
   *
   * @param replacesOriginal whether the operator retires the history from which it comes
   */
  default Restored restore(Path file, boolean replacesOriginal) throws IOException, SQLException {
    AppliedState state = write(file);
    Optional<History> history = InitialState.historyOf(file).or(manifest()::history);
    return new Restored(
        manifest().database(),
        file,
        state,
        history.map(known -> new Provenance(known, state.index(), replacesOriginal)));
  }

  /**
   * A file that has been made from a source.
   *
   * @param provenance empty for a plain backup by a version up to 0.3.0
   */
  record Restored(String database, Path file, AppliedState state, Optional<Provenance> provenance) {
    /** Writes the provenance into the file, for the node that will take it. */
    void recordProvenance() throws SQLException {
      if (provenance.isPresent()) {
        provenance.get().writeTo(file);
      }
    }
  }

  /** Says how far a restore goes. The index is the original's, since a new log may begin at 1. */
  static String upTo(AppliedState state) {
    return ", with everything up to index "
        + state.index()
        + (state.clockMillis() == 0 ? "" : ", " + Instant.ofEpochMilli(state.clockMillis()));
  }

  /** A backup. */
  record OfBackup(BackupFile backup, FileFetcher fetcher, ClusterProgress progress)
      implements RestoreSource {
    @Override
    public BackupManifest manifest() {
      return backup.manifest();
    }

    /** Checks the backup, and returns a sentence that says so. */
    String verify() throws IOException {
      check();
      fetcher.release(backup.file());
      return backup.file() + " is whole" + upTo(manifest().state());
    }

    @Override
    public Path file() {
      return backup.file();
    }

    @Override
    public void check() throws IOException {
      progress.at("checking the backup", "");
      fetcher.fetch(backup.file());
      backup.verify();
    }

    @Override
    public AppliedState write(Path file) throws IOException, SQLException {
      backup.copyTo(file);
      fetcher.release(backup.file());
      return manifest().state();
    }
  }

  /** A moment in an archive. */
  record OfArchive(PointInTime moment, List<BackupFile> bases, ClusterProgress progress)
      implements RestoreSource {
    @Override
    public BackupManifest manifest() {
      return bases.get(0).manifest();
    }

    @Override
    public Path file() {
      return bases.get(0).file();
    }

    /** Checks all that needs no replay, and returns a sentence that says so. */
    String verify() throws IOException {
      progress.at("checking the base backup", "");
      return manifest().database() + " can be restored" + upTo(moment.check(bases));
    }

    @Override
    public void check() {
      // The replay checks each file that it reads, and passes over damaged ones.
    }

    @Override
    public AppliedState write(Path file) throws IOException {
      progress.at("checking the base backup", "");
      return moment.run(bases, file);
    }
  }
}
