package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBufAllocator;

/** Sends the response to a peer's request. SOFAJRaft may call it from any thread. */
final class PeerAnswer implements RpcContext {
  private final PeerOutbox outbox;
  private final int number;
  private final String caller;

  PeerAnswer(PeerOutbox outbox, int number, String caller) {
    this.outbox = outbox;
    this.number = number;
    this.caller = caller;
  }

  @Override
  public void sendResponse(Object response) {
    try {
      outbox.add(PeerMessage.encode(ByteBufAllocator.DEFAULT, number, (Message) response), 0);
    } catch (RuntimeException | Error e) {
      // Disconnect, so that the peer retries instead of waiting for the lost response.
      PeerWarnings.warn(caller, "cannot be answered, and is disconnected: " + e);
      outbox.closeAfterSending();
    }
  }

  /** Returns null. The connection is used only by SOFAJRaft classes that this package replaces. */
  @Override
  public Connection getConnection() {
    return null;
  }

  @Override
  public String getRemoteAddress() {
    return caller;
  }
}
