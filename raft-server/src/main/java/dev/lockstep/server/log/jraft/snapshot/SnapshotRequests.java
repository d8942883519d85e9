package dev.lockstep.server.log.jraft.snapshot;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.protobuf.Message;
import java.util.concurrent.Executor;

/**
 * Handles other members' requests to download parts of this member's Raft snapshot. Rejects the
 * requests if this member's database is known to be incorrect.
 */
public final class SnapshotRequests extends GetFileRequestProcessor {
  public SnapshotRequests(Executor executor) {
    super(executor);
  }

  @Override
  public Message processRequest(GetFileRequest request, RpcRequestClosure done) {
    if (ServedSnapshot.mayBeSent(request.getReaderId())) {
      return super.processRequest(request, done);
    }
    return RpcFactoryHelper.responseFactory()
        .newResponse(
            GetFileResponse.getDefaultInstance(),
            RaftError.EPERM,
            "the state of the member that was asked for its snapshot is wrong");
  }
}
