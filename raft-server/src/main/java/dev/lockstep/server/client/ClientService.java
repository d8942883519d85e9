package dev.lockstep.server.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.request.MemoryBudget;
import java.util.concurrent.CompletionStage;

/** The service to which the client listener passes connections. Thread-safe. */
public interface ClientService {
  /** Answers the first message of a connection. Does not block. */
  Greeting greet(ClientConnection connection, ClientMessage.Hello hello);

  /** Returns the memory budget for large answers that have not been sent yet. */
  MemoryBudget results();

  /** Records that the listener rejected a connection or request with this SQLSTATE. */
  void refused(String sqlState);

  /** Handles the next message of a client's login exchange. */
  interface LoginStep {
    /** Answers a login message without blocking. */
    Greeting take(ClientMessage.Login login);
  }

  /**
   * The node's response to a client's Hello or login message, and what happens next. The client is
   * either logged in ({@code conversation} is set), must continue the login ({@code next} is set),
   * or is rejected and disconnected after the answer (both are null).
   *
   * @param conversation the handler for the client's requests, or null if the client is not logged
   *     in
   * @param next the handler for the next login message, or null if none is expected
   * @param due completes, always normally, when the answer may be sent; null to send it immediately
   */
  record Greeting(
      ServerMessage answer, Conversation conversation, LoginStep next, CompletionStage<Void> due) {
    public static Greeting refusal(ServerMessage.Failure why) {
      return new Greeting(why, null, null, null);
    }
  }
}
