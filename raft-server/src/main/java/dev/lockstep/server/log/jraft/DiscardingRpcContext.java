package dev.lockstep.server.log.jraft;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;

/** An RPC context that discards the response. Used for requests that a member sends to itself. */
enum DiscardingRpcContext implements RpcContext {
  INSTANCE;

  @Override
  public void sendResponse(Object response) {
    // The response is not needed.
  }

  @Override
  public Connection getConnection() {
    return null;
  }

  @Override
  public String getRemoteAddress() {
    return "";
  }
}
