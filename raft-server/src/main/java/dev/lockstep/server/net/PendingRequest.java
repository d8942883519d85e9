package dev.lockstep.server.net;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.server.request.Request;

/** A request that was received on a network connection and awaits its answer. Thread-safe. */
final class PendingRequest extends Request implements ReplyQueue.Reply {
  private final ClientChannel channel;
  private final long heldBytes;

  /** The bytes that the answer has reserved from the result memory budget. */
  private long answerBytes;

  PendingRequest(ClientChannel channel, int id, ClientMessage message, long heldBytes) {
    super(id, message);
    this.channel = channel;
    this.heldBytes = heldBytes;
  }

  /**
   * Returns the bytes that this request has reserved from the memory budget for large requests.
   * They stay reserved until the request is answered.
   */
  long heldBytes() {
    return heldBytes;
  }

  @Override
  public void settled() {
    try {
      answerBytes = channel.output().account(given());
      if (answerBytes > 0 || !isCarriedHere() || !channel.answerDirectly(this)) {
        channel.reply(this);
      }
    } catch (RuntimeException | OutOfMemoryError e) {
      // Disconnect, so that the client does not wait forever.
      channel.hangUp(e);
    }
  }

  @Override
  public ClientChannel channel() {
    return channel;
  }

  @Override
  public void write() {
    channel.answered(this, decoratedAnswer(), answerBytes);
  }
}
