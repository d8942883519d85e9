package dev.lockstep.server.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Consistency;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.SessionRequest;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.request.Request;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javax.net.ssl.SSLSession;

/**
 * Sends a node's own SQL as a client would, but with all rights and without a network connection.
 * Confined to the node's timer thread, on which its futures complete too.
 */
final class InternalClient implements ClientConnection {
  private final Executor timer;
  private final Function<ClientConnection, Conversation> newConversation;

  InternalClient(Executor timer, Function<ClientConnection, Conversation> newConversation) {
    this.timer = timer;
    this.newConversation = newConversation;
  }

  /** Runs a write in a session of its own. Fails unless this node is the leader. */
  CompletableFuture<?> write(String sql) {
    SessionId session = SessionId.random();
    return converse(conversation -> {
      CompletableFuture<ServerMessage> written =
          ask(conversation, new SessionRequest.OpenSession(session))
              .thenCompose(opened -> ask(conversation, request(session, sql)));
      return written
          .exceptionally(failure -> null)
          .thenCompose(ended -> ask(conversation, new SessionRequest.CloseSession(session)))
          .thenCompose(closed -> written);
    });
  }

  private CompletableFuture<ServerMessage> converse(
      Function<Conversation, CompletableFuture<ServerMessage>> requests) {
    return CompletableFuture.supplyAsync(() -> newConversation.apply(this), timer)
        .thenCompose(conversation ->
            requests
                .apply(conversation)
                .whenComplete((answer, failure) -> conversation.disconnected()));
  }

  private CompletableFuture<ServerMessage> ask(Conversation conversation, ClientMessage message) {
    CompletableFuture<ServerMessage> result = new CompletableFuture<>();
    conversation.receive(
        new Request(0, message) {
          @Override
          public void settled() {
            ServerMessage answer = given();
            timer.execute(() -> {
              conversation.answered(this);
              if (answer instanceof ServerMessage.Failure failure) {
                result.completeExceptionally(
                    new SQLException(failure.message(), failure.sqlState()));
              } else {
                result.complete(answer);
              }
            });
          }
        });
    return result;
  }

  private static ClientMessage request(SessionId session, String sql) {
    return new ClientMessage.Execute(
        session,
        1,
        0,
        null,
        false,
        Expectation.ANY,
        GeneratedKeys.NONE,
        0,
        0,
        0,
        Consistency.LINEARIZABLE,
        0,
        0,
        RowsSeen.NONE,
        List.of(new StatementCall(sql)));
  }

  @Override
  public String peer() {
    return "this node";
  }

  @Override
  public String address() {
    return peer();
  }

  @Override
  public SSLSession tls() {
    return null;
  }

  @Override
  public void execute(Runnable task) {
    timer.execute(task);
  }
}
