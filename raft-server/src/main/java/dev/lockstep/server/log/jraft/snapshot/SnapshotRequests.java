package dev.lockstep.server.log.jraft.snapshot;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;

/**
 * Handles other members' requests to download parts of this member's Raft snapshot. Rejects the
 * requests if this member's database is known to be incorrect, or the snapshot to be damaged.
 */
public final class SnapshotRequests extends GetFileRequestProcessor {
  public SnapshotRequests(Executor executor) {
    super(executor);
  }

  @Override
  public Message processRequest(GetFileRequest request, RpcRequestClosure done) {
    ServedSnapshot snapshot = ServedSnapshot.requested(request.getReaderId());
    if (snapshot == null) {
      return super.processRequest(request, done);
    }
    String refusal = snapshot.refusal();
    if (!refusal.isEmpty()) {
      return error(RaftError.EPERM, refusal);
    }
    if (request.getFilename().equals(RemoteSnapshot.MANIFEST)) {
      snapshot.stored().downloadBegins();
      return super.processRequest(request, done);
    }
    Path file = snapshot.file(request.getFilename());
    if (file == null || request.getOffset() < 0 || request.getCount() <= 0) {
      return error(RaftError.EREQUEST, "the snapshot has no such piece");
    }
    if (!snapshot.awaitTurn(request.getCount())) {
      return error(RaftError.EAGAIN, "the node stops");
    }
    try {
      GetFileResponse piece = SnapshotPiece.read(file, request.getOffset(), request.getCount());
      if (piece.getEof()) {
        snapshot.stored().fileSent();
      }
      return piece;
    } catch (IOException e) {
      snapshot.stored().requestCheck();
      return error(RaftError.EIO, file + " cannot be read: " + e.getMessage());
    }
  }

  private static Message error(RaftError code, String reason) {
    return RpcFactoryHelper.responseFactory()
        .newResponse(GetFileResponse.getDefaultInstance(), code, "%s", reason);
  }
}
