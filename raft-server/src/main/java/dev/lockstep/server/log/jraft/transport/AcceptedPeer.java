package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An incoming connection from another member. Confined to the connection's event loop. */
final class AcceptedPeer extends PeerFrames {
  private static final Logger LOG = LoggerFactory.getLogger(AcceptedPeer.class);

  /** The time within which a new connection must complete its handshake. */
  private static final long GREETING_MILLIS_MAX = 5_000;

  private final PeerServer server;
  private final PeerOutbox outbox = new PeerOutbox();
  private AppendQueue appends;
  private Channel channel;

  /**
   * The handshake message in which the connecting member identified itself; null until the
   * handshake succeeds.
   */
  private volatile PeerGreeting caller;

  /**
   * Whether the peer has been sent this member's lineage, the string that identifies its cluster.
   */
  private volatile boolean lineageSent;

  /**
   * The peer's first handshake message, saved when the peer is asked to prove that it knows the
   * cluster secret; null until then.
   */
  private PeerGreeting challengedGreeting;

  private String challenge;

  /** The check of the group for which the peer was accepted. */
  private volatile IncarnationCheck incarnations = IncarnationCheck.ANYBODY;

  AcceptedPeer(PeerServer server) {
    this.server = server;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    channel = context.channel();
    appends = server.appendQueue(channel.eventLoop(), () -> incarnations, this::readOrWait);
    context
        .executor()
        .schedule(this::closeUnlessGreeted, GREETING_MILLIS_MAX, TimeUnit.MILLISECONDS);
  }

  private void closeUnlessGreeted() {
    if (caller == null) {
      channel.close();
    }
  }

  @Override
  boolean greeting(ChannelHandlerContext context, ByteBuf content) throws PeerProtocolException {
    if (challengedGreeting != null) {
      PeerGreeting.Reply reply = PeerGreeting.Reply.decode(content);
      String proof = server.proofFor(challengedGreeting, challenge, reply);
      answer(context, challengedGreeting, proof.isEmpty() ? PeerServer.NO_SECRET : "", proof);
      return true;
    }
    PeerGreeting greeting = PeerGreeting.decode(content);
    String refusal = server.refusalOf(greeting);
    if (refusal.isEmpty() && server.hasSecret(greeting)) {
      challengedGreeting = greeting;
      challenge = PeerSecret.newNonce();
      context.writeAndFlush(new PeerGreeting.Reply("", challenge).encode(context.alloc()));
      return false;
    }
    answer(context, greeting, refusal, "");
    return true;
  }

  private void answer(
      ChannelHandlerContext context, PeerGreeting greeting, String refusal, String proof) {
    String lineage = refusal.isEmpty() ? server.lineage(greeting) : "";
    incarnations = server.incarnationsOf(greeting.group());
    PeerGreeting.Reply reply =
        refusal.isEmpty()
            ? PeerGreeting.Reply.welcome(proof, lineage, incarnations.own())
            : new PeerGreeting.Reply(refusal, proof);
    ByteBuf answer = reply.encode(context.alloc());
    lineageSent = !lineage.isEmpty();
    if (refusal.isEmpty()) {
      caller = greeting;
      context.writeAndFlush(answer);
      outbox.open(channel);
    } else {
      PeerWarnings.warn(host(), "is refused as " + greeting + ": " + refusal);
      context.writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
    }
  }

  /**
   * Closes the connection if this member has learned its cluster identity (lineage) since the
   * handshake. The peer then reconnects and receives the identity in the new handshake.
   * Thread-safe.
   */
  void repeatHandshake() {
    PeerGreeting known = caller;
    if (known != null && !lineageSent && !server.lineage(known).isEmpty()) {
      channel.close();
    }
  }

  /** Whether the peer was accepted as a member of this group. Thread-safe. */
  boolean isOf(String group) {
    PeerGreeting known = caller;
    return known != null && known.group().equals(group);
  }

  @Override
  void arriving(int length) {
    if (AdaptiveTimeout.isLarge(length) && caller != null && server.hears(caller)) {
      server.adaptiveTimeout().expect(length);
    }
  }

  @Override
  void message(ChannelHandlerContext context, PeerMessage type, int number, Message message)
      throws PeerProtocolException {
    if (caller == null) {
      return;
    }
    if (!type.isRequest()) {
      throw new PeerProtocolException("asks with " + type);
    }
    if (!server.hears(caller)) {
      return;
    }
    PeerAnswer answer = new PeerAnswer(outbox, number, host());
    if (message instanceof AppendEntriesRequest append) {
      appends.receive(append, answer);
    } else if (message instanceof BytesValue question) {
      server.questions().receive(caller.group(), question, answer);
    } else {
      server.handle(type, message, incarnations, answer);
    }
  }

  /** Applies backpressure: reads only while the channel is writable and the queue has space. */
  private void readOrWait() {
    channel.config().setAutoRead(channel.isWritable() && appends.hasRoom());
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    readOrWait();
    context.fireChannelWritabilityChanged();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) throws Exception {
    outbox.close();
    if (caller != null) {
      server.lost(caller);
    }
    super.channelInactive(context);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
    Throwable cause = PeerWarnings.causeOf(thrown);
    if (PeerWarnings.isDisconnect(cause)) {
      LOG.debug("{}: {}", host(), cause.toString());
    } else {
      PeerWarnings.warn(host(), cause);
    }
    context.close();
  }

  private String host() {
    return channel.remoteAddress() instanceof InetSocketAddress address
        ? "the caller from " + address.getAddress().getHostAddress()
        : "a caller";
  }
}
