package dev.lockstep.server.log.jraft;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.jraft.snapshot.PartialSnapshot;
import dev.lockstep.server.log.jraft.snapshot.SnapshotFiles;
import dev.lockstep.server.log.jraft.transport.Peers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Installs a snapshot from local files in a closed member, like Raft's InstallSnapshot (section 7).
 * Log, term and vote are unchanged. On startup the member keeps the entries after the snapshot
 * unless they conflict with it.
 */
final class SnapshotReplacement {
  private SnapshotReplacement() {}

  /**
   * Replaces the snapshot atomically. After a failure or crash, the member has either the old or
   * the new snapshot.
   *
   * @param state the directory with the state machine's files, which are moved into the snapshot
   * @param index the last log index that the snapshot includes
   * @param members the Raft configuration at that index
   * @throws IOException if the existing snapshot is at least as new, or an I/O error occurs
   */
  static void run(LogOptions options, Path state, long index, long term, LogMembers members)
      throws IOException {
    Path directory = EngineOptions.snapshotsOf(options);
    RaftOptions engine = new RaftOptions();
    // Sync the metadata, because closing the writer deletes the previous snapshot.
    engine.setSyncMeta(true);
    LocalSnapshotStorage storage = new LocalSnapshotStorage(directory.toString(), "", engine);
    if (!storage.init(null)) {
      throw new IOException("the snapshots in " + directory + " cannot be used");
    }
    if (storage.getLastSnapshotIndex() >= index) {
      throw new IOException(
          "the state at index "
              + index
              + " is not newer than the snapshot at index "
              + storage.getLastSnapshotIndex()
              + " that this member has");
    }
    SnapshotWriter writer = storage.create();
    if (writer == null) {
      throw new IOException("no snapshot can be written in " + directory);
    }
    boolean complete = false;
    try {
      fill(writer, state, index, term, members);
      complete = true;
    } finally {
      // Closing the writer publishes its snapshot, unless the writer has an error.
      if (!complete) {
        writer.setError(RaftError.EINTERNAL, "the snapshot is incomplete");
      }
      writer.close();
    }
    if (!writer.isOk() || storage.getLastSnapshotIndex() != index) {
      throw new IOException("the snapshot at index " + index + " was not written: " + writer);
    }
    SnapshotFiles.force(directory);
  }

  private static void fill(
      SnapshotWriter writer, Path state, long index, long term, LogMembers members)
      throws IOException {
    Path target = Path.of(writer.getPath());
    Path files = Files.createDirectories(target.resolve(SnapshotFiles.STATE_DIRECTORY));
    for (Path file : SnapshotFiles.in(state)) {
      Files.move(file, files.resolve(state.relativize(file).toString()));
    }
    for (Path file : SnapshotFiles.in(files)) {
      String name = target.relativize(file).toString().replace('\\', '/');
      if (!writer.addFile(name, PartialSnapshot.markOf(file))) {
        throw new IOException("the engine refused the file " + name);
      }
    }
    SnapshotMeta.Builder meta =
        SnapshotMeta.newBuilder().setLastIncludedIndex(index).setLastIncludedTerm(term);
    Peers.peers(members.voters()).forEach(peer -> meta.addPeers(peer.toString()));
    Peers.peers(members.learners()).forEach(peer -> meta.addLearners(peer.toString()));
    if (!writer.saveMeta(meta.build())) {
      throw new IOException("the engine refused the snapshot's description");
    }
    SnapshotFiles.force(target);
  }
}
