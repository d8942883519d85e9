package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBufAllocator;

/** Where the answer to a request of another member goes. The engine gives it from any thread. */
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
      // Nobody is to wait for an answer that never comes; whoever is hung up on asks again.
      PeerWarnings.warn(caller, "cannot be answered, and is disconnected: " + e);
      outbox.closeAfterSending();
    }
  }

  /** Only what this package replaces asks the engine for it. */
  @Override
  public Connection getConnection() {
    return null;
  }

  @Override
  public String getRemoteAddress() {
    return caller;
  }
}
