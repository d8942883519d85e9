package dev.lockstep.server.log.jraft.snapshot;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.protobuf.Message;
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
      return RpcFactoryHelper.responseFactory()
          .newResponse(GetFileResponse.getDefaultInstance(), RaftError.EPERM, "%s", refusal);
    }
    Message answer = super.processRequest(request, done);
    if (request.getFilename().equals(RemoteSnapshot.MANIFEST)) {
      snapshot.stored().downloadBegins();
    } else if (isReadError(answer)) {
      snapshot.stored().requestCheck();
    } else if (answer instanceof GetFileResponse piece && piece.getEof()) {
      snapshot.stored().fileSent();
    }
    return answer;
  }

  private static boolean isReadError(Message answer) {
    return answer instanceof ErrorResponse error
        && error.getErrorCode() == RaftError.EIO.getNumber();
  }
}
