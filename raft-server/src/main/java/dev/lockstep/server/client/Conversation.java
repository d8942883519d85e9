package dev.lockstep.server.client;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerPush;
import dev.lockstep.server.request.Request;

/**
 * One client's requests. All methods are called on the connection's event loop and do not block.
 */
public interface Conversation {
  /** Accepts a request, and guarantees that it is answered exactly once. */
  void receive(Request request);

  /**
   * Returns a message that says when the change feed watched by this client last changed. Returns
   * null if the client named no feed in its handshake.
   */
  ServerPush.FeedMoved feedMoved();

  /**
   * Handles an answer that exceeds the message size limit. Called before {@link #answered}.
   *
   * @return the message to send instead
   */
  ServerMessage tooLarge(Request request, String why);

  /** Called when the request's answer has been handed to the network layer. */
  void answered(Request request);

  /** Whether the client is an application, not a node or a command, and waits for an answer. */
  default boolean keepsApplicationWaiting() {
    return false;
  }

  /** Called when the client has disconnected. Releases its resources, and discards answers. */
  void disconnected();
}
