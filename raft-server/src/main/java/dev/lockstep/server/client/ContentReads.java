package dev.lockstep.server.client;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StateRequest.ReadContent;
import dev.lockstep.protocol.StateResponse.Content;
import dev.lockstep.protocol.StateResponse.StatePart;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.compare.ContentPart;
import dev.lockstep.server.request.Failures;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers requests for hashes of a database snapshot's rows, which are used to compare replicas.
 */
final class ContentReads {
  private static final Logger LOG = LoggerFactory.getLogger(ContentReads.class);

  private ContentReads() {}

  /**
   * Returns a response with the hash of the requested rows, or a failure if their snapshot is not
   * available. Blocks on disk I/O.
   */
  static ServerMessage read(Replica replica, ReadContent request) {
    try {
      ContentPart part =
          replica
              .contents()
              .read(request.fixedIndex(), request.place(), request.rowsMax(), request.text());
      if (part == null) {
        return Failures.statement(
            SqlState.NOT_IN_PREREQUISITE_STATE,
            "the content at index " + request.fixedIndex() + " is not kept, or not any more");
      }
      byte[] digest =
          ByteBuffer.allocate(StatePart.DIGEST_BYTES)
              .putLong(part.digest().high())
              .putLong(part.digest().low())
              .array();
      return new Content(part.table(), part.rows(), digest, part.next(), part.text());
    } catch (ProtocolException e) {
      return Failures.protocol("no place in the content: " + e.getMessage());
    } catch (SQLException e) {
      LOG.error("the content at index {} cannot be read", request.fixedIndex(), e);
      if (SqlErrors.isDamage(e)) {
        replica.condemn("the database file is damaged: " + e.getMessage());
      }
      return Failures.unavailable("the content cannot be read: " + e.getMessage());
    }
  }
}
