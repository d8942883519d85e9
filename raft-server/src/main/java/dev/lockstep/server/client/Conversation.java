package dev.lockstep.server.client;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.request.Request;

/**
 * One client's requests. All methods are called on the connection's event loop and do not block.
 */
public interface Conversation {
  /** Takes a request over; it is answered once, whatever happens. */
  void receive(Request request);

  /**
   * The request's answer does not fit a message. Called before {@link #answered}.
   *
   * @return what the client is told instead
   */
  ServerMessage tooLarge(Request request, String why);

  /** The request's answer is on its way to the client. */
  void answered(Request request);

  /** Called when the client has disconnected. Releases its resources, and discards answers. */
  void disconnected();
}
