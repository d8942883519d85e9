package dev.lockstep.server.net;

import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.client.ClientService;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.share.NodeShares;
import dev.lockstep.server.share.Resource;
import dev.lockstep.server.share.Share;
import dev.lockstep.sql.runtime.error.SqlState;
import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.util.Map;
import java.util.function.Consumer;

/** The connections to one database, from their Hello on. Thread-safe. */
public final class DatabaseClients implements AutoCloseable {
  private final ClientListener listener;
  private final ClientService service;
  private final MemoryBudget requests;
  private final Share connections;
  private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
  private volatile boolean closed;

  public DatabaseClients(
      ClientListener listener, ClientService service, NodeShares.Account shares) {
    this.listener = listener;
    this.service = service;
    this.requests =
        new MemoryBudget(listener.options().frameBytesMax(), shares.of(Resource.REQUEST_BYTES));
    this.connections = shares.of(Resource.CONNECTIONS);
  }

  ClientService service() {
    return service;
  }

  /** Returns the memory budget for large requests. */
  MemoryBudget requests() {
    return requests;
  }

  /** Adds a connection, on its event loop. */
  void add(Channel channel) throws RefusedException {
    if (closed) {
      throw new RefusedException(Failures.unavailable("the database is closing on this node"));
    }
    int nodeLimit = listener.options().connectionsMax();
    long limit = connections.limit(nodeLimit);
    if (connections.add(1) > limit) {
      connections.add(-1);
      service.refused(SqlState.TOO_MANY_CONNECTIONS.code());
      throw new RefusedException(
          new Failure(
              FailureKind.UNAVAILABLE,
              SqlState.TOO_MANY_CONNECTIONS.code(),
              "too many connections: this database may have "
                  + limit
                  + " of this node's "
                  + nodeLimit));
    }
    channel.closeFuture().addListener(done -> connections.add(-1));
    channels.add(channel);
  }

  /** Adds the socket count and the memory held by large requests and answers to a status. */
  public void describe(Map<String, String> values) {
    values.put("sockets", String.valueOf(listener.sockets()));
    values.put("frames.heldBytes", String.valueOf(requests.held()));
    values.put("results.heldBytes", String.valueOf(service.results().held()));
  }

  /** Sends the database's leader and members to its clients. */
  public void push(Topology topology) {
    forEach(client -> client.push(topology));
  }

  private void forEach(Consumer<ClientChannel> action) {
    for (Channel channel : channels) {
      ClientChannel client = channel.pipeline().get(ClientChannel.class);
      if (client != null) {
        action.accept(client);
      }
    }
  }

  /** Disconnects the applications that wait for an answer, so that they ask another node. */
  public void disconnectWaiting() {
    forEach(ClientChannel::closeIfWaiting);
  }

  /** Disconnects the clients. No event loop calls the service afterwards. Idempotent. */
  @Override
  public void close() {
    closed = true;
    listener.disconnect(channels);
  }
}
