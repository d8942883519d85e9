package dev.lockstep.server.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Consistency;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.scram.ScramVerifier;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the user {@code admin} if the cluster has no administrator. Polls on the node's timer
 * thread and, when this node is the leader, sends the SQL like a client, but without a network
 * connection. If several nodes try, only one succeeds.
 */
final class FirstAdministrator implements ClientConnection {
  static final String NAME = "admin";
  private static final Logger LOG = LoggerFactory.getLogger(FirstAdministrator.class);
  private static final long POLL_MILLIS = 250;
  private static final long AFTER_FAILURE_MILLIS = 5_000;

  private final ServedDatabase database;
  private final ScheduledThreadPoolExecutor timer;
  private final ScramVerifier verifier;
  private final Function<ClientConnection, Conversation> newConversation;

  private FirstAdministrator(
      ServedDatabase database,
      ScheduledThreadPoolExecutor timer,
      ScramVerifier verifier,
      Function<ClientConnection, Conversation> newConversation) {
    this.database = database;
    this.timer = timer;
    this.verifier = verifier;
    this.newConversation = newConversation;
  }

  /**
   * Starts polling until the cluster has an administrator.
   *
   * @param verifier the SCRAM verifier of the administrator's password
   * @param newConversation creates an in-process client with full rights
   */
  static void await(
      ServedDatabase database,
      ScheduledThreadPoolExecutor timer,
      ScramVerifier verifier,
      Function<ClientConnection, Conversation> newConversation) {
    new FirstAdministrator(database, timer, verifier, newConversation).schedulePoll(POLL_MILLIS);
  }

  private void schedulePoll(long millis) {
    timer.schedule(this::poll, millis, TimeUnit.MILLISECONDS);
  }

  private void poll() {
    try {
      if (!database.leads()) {
        schedulePoll(POLL_MILLIS);
      } else if (!database.replica().users().hasAdministrator()) {
        make();
      }
    } catch (RuntimeException e) {
      LOG.error("could not create the first administrator", e);
      schedulePoll(AFTER_FAILURE_MILLIS);
    }
  }

  private void make() {
    Conversation conversation = newConversation.apply(this);
    SessionId session = SessionId.random();
    boolean exists = database.replica().users().rightsOf(NAME) != null;
    String sql =
        (exists ? "ALTER USER " : "CREATE USER ")
            + NAME
            + " SUPERUSER PASSWORD '"
            + verifier.toText()
            + "'";
    ask(
        conversation,
        new ClientMessage.OpenSession(session),
        opened ->
            ask(
                conversation,
                execute(session, sql),
                made ->
                    ask(
                        conversation,
                        new ClientMessage.CloseSession(session),
                        closed -> {
                          conversation.disconnected();
                          if (made instanceof ServerMessage.Executed) {
                            LOG.info("created the user {} with all rights", NAME);
                          }
                          // Creating the user may have failed, so keep polling until an
                          // administrator exists.
                          schedulePoll(POLL_MILLIS);
                        })));
  }

  private static ClientMessage execute(SessionId session, String sql) {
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

  private interface Then {
    void go(ServerMessage answer);
  }

  private void ask(Conversation conversation, ClientMessage message, Then then) {
    conversation.receive(new OwnRequest(conversation, message, then));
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

  /** An in-process request whose answer is handled on the timer thread. */
  private final class OwnRequest extends Request {
    private final Conversation conversation;
    private final Then then;

    OwnRequest(Conversation conversation, ClientMessage message, Then then) {
      super(0, message);
      this.conversation = conversation;
      this.then = then;
    }

    @Override
    public void settled() {
      ServerMessage answer = given();
      execute(
          () -> {
            conversation.answered(this);
            if (answer instanceof ServerMessage.Failure failure) {
              LOG.warn("could not create the user {}: {}", NAME, failure.message());
              conversation.disconnected();
              schedulePoll(AFTER_FAILURE_MILLIS);
            } else {
              then.go(answer);
            }
          });
    }
  }
}
