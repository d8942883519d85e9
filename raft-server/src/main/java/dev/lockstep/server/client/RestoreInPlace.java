package dev.lockstep.server.client;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.apply.RestoreTrial;
import dev.lockstep.server.backup.BackupFile;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.RestoreUpload;
import dev.lockstep.server.command.UploadPart;
import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.state.StateException;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.state.snapshot.UploadedState;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a database's content by an uploaded file, on its leader. The leader checks the file, and
 * sends it through the log in parts. Only the last entry changes what clients see, so a restore
 * that ends earlier has no effect.
 */
final class RestoreInPlace {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreInPlace.class);
  private static final int PART_BYTES = 1 << 20;

  /** The file is also in the log, in the table of parts, in the WAL, and once more beside them. */
  private static final int FURTHER_COPIES = 4;

  private final Request request;
  private final ServedDatabase database;
  private final long term;
  private final long token;

  RestoreInPlace(Request request, ServedDatabase database) {
    this.request = request;
    this.database = database;
    this.term = database.log().status().term();
    this.token = database.nextSeed();
  }

  /** Uses up the uploaded file, and answers the request when this node has the new content. */
  void run(Path upload, boolean setBack) {
    ServerMessage answer;
    try {
      answer = restore(upload, setBack);
    } catch (RefusedException e) {
      answer = e.failure();
    }
    // The request is claimed once its last entry is proposed.
    if (!request.outcome().decide(answer)) {
      request.answer(answer);
    }
  }

  private ServerMessage restore(Path upload, boolean setBack) throws RefusedException {
    database.requireLeader();
    if (database.replica().members().history().isEmpty()) {
      return Failures.busy(database.name() + " has not recorded its history yet; try again");
    }
    Path directory = upload.resolveSibling(upload.getFileName() + ".restore");
    try {
      Path file = StateCopy.fileIn(Files.createDirectories(directory));
      Files.move(upload, file);
      requireRoom(
          directory,
          FURTHER_COPIES * Files.size(file) + database.replica().storage().storedBytes());
      BackupFile.checkIntegrity(file);
      UploadedState.prepare(directory, database.replica().currentFile(), database.isFirst());
      RestoreTrial.run(database.replica(), file);
      return send(file, setBack);
    } catch (DiskFullException e) {
      return Failures.diskFull(e.getMessage());
    } catch (IOException | SQLException | StateException e) {
      return Failures.statement(
          SqlState.NOT_IN_PREREQUISITE_STATE, "the file cannot be restored: " + e.getMessage());
    } finally {
      remove(directory);
    }
  }

  /** Every member needs the room. One that does not answer waits for it when it returns. */
  private void requireRoom(Path directory, long bytes) throws IOException, RefusedException {
    DiskSpace.require(directory, bytes, "the restore");
    List<String> others =
        database.membership().members().stream()
            .map(Topology.Member::nodeId)
            .filter(node -> !node.equals(database.options().nodeId()))
            .toList();
    database.first().cluster().requireRoom(others, bytes, "the restore");
  }

  private ServerMessage send(Path file, boolean setBack) throws IOException, RefusedException {
    try (InputStream in = Files.newInputStream(file)) {
      long offset = 0;
      for (byte[] part = in.readNBytes(PART_BYTES);
          part.length > 0;
          part = in.readNBytes(PART_BYTES)) {
        request.check();
        propose(new UploadPart(database.name(), token, offset, part));
        offset += part.length;
      }
      request.claim();
      propose(new RestoreUpload(database.name(), token, offset, setBack, database.clockMillis()));
      return database.done();
    } catch (IOException | RefusedException e) {
      discardParts();
      throw e;
    }
  }

  private void discardParts() {
    try {
      propose(new UploadPart(database.name(), token, 0, new byte[0]));
    } catch (RefusedException e) {
      LOG.warn("the parts of a failed restore stay in {} until the next one", database.name(), e);
    }
  }

  private void propose(Command command) throws RefusedException {
    CompletableFuture<ServerMessage> done = new CompletableFuture<>();
    database
        .log()
        .propose(
            term,
            CommandProposal.of(
                command,
                (result, index) -> done.complete(Failures.answer(index, result)),
                failure -> done.complete(answerTo(command, failure))));
    if (Blocking.join(done) instanceof ServerMessage.Failure failure) {
      throw new RefusedException(failure);
    }
  }

  /** Whatever has become of a part, the content is unchanged, so the client may start over. */
  private ServerMessage answerTo(Command command, LogFailure failure) {
    return command instanceof UploadPart && failure.kind().outcomeUnknown()
        ? Failures.notLeader(database.topology())
        : Failures.of(failure, database.topology());
  }

  private static void remove(Path directory) {
    try {
      StateCopy.remove(directory);
    } catch (IOException e) {
      LOG.warn("{} was not removed", directory, e);
    }
  }
}
