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

  /** A connection was turned away before its service began. */
  void refused(String sqlState);

  /** Takes the next message of a client that logs in. */
  interface LoginStep {
    /** Answers a login message without blocking. */
    Greeting take(ClientMessage.Login login);
  }

  /**
   * The answer to Hello, or to a step of the login.
   *
   * @param conversation what the connection's requests go to, or null if the client is not in
   * @param next what the next message goes to; null if there is none: without a conversation the
   *     client was refused, and the connection is closed after the answer
   * @param due completes, never with an exception, when the answer may go out; null if that is now
   */
  record Greeting(
      ServerMessage answer, Conversation conversation, LoginStep next, CompletionStage<Void> due) {
    public static Greeting refusal(ServerMessage.Failure why) {
      return new Greeting(why, null, null, null);
    }
  }
}
