package dev.lockstep.server.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.OpenConnection;
import dev.lockstep.server.query.Caller;
import dev.lockstep.server.query.OpenConnections;
import dev.lockstep.server.transaction.state.TransactionView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The clients that are connected to this node. Safe for use by several threads. */
final class Conversations implements OpenConnections {
  private static final Logger LOG = LoggerFactory.getLogger(Conversations.class);

  /**
   * The size limit, in characters, for one response that lists client connections. The last
   * connection listed may exceed the limit.
   */
  private static final int CONNECTIONS_CHARACTERS = 1 << 20;

  /**
   * The estimated number of characters that a connection's address and numeric fields add to a
   * response that lists connections.
   */
  private static final int CONNECTION_CHARACTERS = 100;

  private final Map<Long, DatabaseConversation> conversations = new ConcurrentHashMap<>();

  private final AtomicInteger openRequests = new AtomicInteger();

  void add(DatabaseConversation conversation) {
    conversations.put(conversation.id(), conversation);
  }

  void ended(DatabaseConversation conversation) {
    conversations.remove(conversation.id());
  }

  void requestBegan() {
    openRequests.incrementAndGet();
  }

  void requestEnded() {
    openRequests.decrementAndGet();
  }

  int clients() {
    return (int)
        conversations.values().stream().filter(DatabaseConversation::isOfApplication).count();
  }

  /** Returns the number of unanswered requests. */
  int openRequests() {
    return openRequests.get();
  }

  @Override
  public List<OpenConnection> views() {
    long now = System.nanoTime();
    return conversations.values().stream()
        .map(each -> each.connectionView(now))
        .sorted(Comparator.comparingLong(OpenConnection::number))
        .toList();
  }

  /**
   * Lists the client connections whose number is greater than the given one, as many as fit in one
   * response.
   */
  List<OpenConnection> after(long number) {
    List<OpenConnection> part = new ArrayList<>();
    long characters = 0;
    for (OpenConnection connection : views()) {
      if (connection.number() > number && characters < CONNECTIONS_CHARACTERS) {
        part.add(connection);
        characters +=
            connection.application().length()
                + (connection.text() == null ? 0 : connection.text().length())
                + CONNECTION_CHARACTERS;
      }
    }
    return part;
  }

  @Override
  public boolean end(long number, boolean whole) {
    DatabaseConversation target = conversations.get(number);
    if (target == null) {
      return false;
    }
    LOG.info(
        "an operator {} connection {} of {}",
        whole ? "ends" : "stops what is running on",
        number,
        target.connectionView(System.nanoTime()).client());
    target.end(whole);
    return true;
  }

  @Override
  public Map<Long, TransactionView> readOnlyViews() {
    long now = System.nanoTime();
    Map<Long, TransactionView> views = new TreeMap<>();
    for (DatabaseConversation conversation : conversations.values()) {
      TransactionView view = conversation.calls().readOnlyView(now);
      if (view != null) {
        views.put(conversation.id(), view);
      }
    }
    return views;
  }

  @Override
  public Map<Long, Long> connectionsByTransaction() {
    Map<Long, Long> connections = new HashMap<>();
    conversations.forEach((number, conversation) ->
        conversation.calls().latestTransactionId().ifPresent(id -> connections.put(id, number)));
    return connections;
  }

  /** Returns the client of the open connection that has this key, or null. */
  Caller ownerOf(String key) {
    if (key == null) {
      return null;
    }
    try {
      String[] parts = key.split(":", 2);
      DatabaseConversation owner = conversations.get(Long.parseLong(parts[0]));
      return owner == null || parts.length < 2 ? null : owner.callerFor(Long.parseLong(parts[1]));
    } catch (NumberFormatException e) {
      return null;
    }
  }

  void cancel(ClientMessage.Cancel cancel) {
    DatabaseConversation target = conversations.get(cancel.connection());
    if (target != null) {
      target.cancel(cancel.cancelKey());
    }
  }

  /** Runs the periodic checks of all connections. */
  void sweep(long nanoTime) {
    conversations.values().forEach(conversation -> conversation.sweep(nanoTime));
  }

  /** Adds the counts of connections, requests and cursors to the node's status. */
  void describe(Map<String, String> values) {
    int cursors =
        conversations.values().stream().mapToInt(each -> each.calls().openCursors()).sum();
    values.put("connections", String.valueOf(conversations.size()));
    values.put("connections.applications", String.valueOf(clients()));
    values.put("requests.open", String.valueOf(openRequests.get()));
    values.put("cursors", String.valueOf(cursors));
  }
}
