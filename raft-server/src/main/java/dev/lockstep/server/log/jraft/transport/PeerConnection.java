package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.google.protobuf.Message;
import dev.lockstep.server.log.jraft.internals.SendWindow;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An outgoing connection to another member. Requests may be submitted while it is still connecting,
 * and fail if the connection cannot be opened. Thread-safe.
 */
final class PeerConnection extends PeerFrames implements SendWindow.Connection {
  /** The kind of traffic that a connection carries. */
  enum Use {
    /** Small requests, each with a fixed timeout. */
    URGENT,
    /**
     * The connection carries large requests. They have no fixed timeout, and time out only if data
     * stops flowing.
     */
    BULK
  }

  /** The limit on unacknowledged request bytes, above which no more entries are sent. */
  static final int UNANSWERED_BYTES_MAX = 4 << 20;

  private static final String FORMER =
      "has the data of another cluster, which had the same name and members";

  private static final String FORMER_MEMBER =
      "has the data of a former member, so its answers do not count";

  /**
   * The connection is closed if a request times out and nothing has been received for this long.
   */
  private static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

  /**
   * The timeout for the handshake with the peer. It is longer than SOFAJRaft's connect timeout, so
   * a handshake with a slow, freshly started peer continues after SOFAJRaft gives up. SOFAJRaft's
   * next attempt then finds the connection ready.
   */
  private static final int GREETING_MILLIS_MAX = 5_000;

  private final Use use;
  private final PeerGreeting greeting;

  /** The cluster secret, or null. */
  private final PeerSecret secret;

  private final ClusterIdentityCheck identityCheck;
  private final IncarnationCheck incarnations;

  private final String address;
  private final boolean encrypted;
  private final Runnable whenOpen;
  private final PeerOutbox outbox = new PeerOutbox();
  private final Map<Integer, PeerCall> calls = new ConcurrentHashMap<>();
  private final AtomicInteger lastNumber = new AtomicInteger();

  /** The total size of the requests that await a response. */
  private final AtomicLong unansweredBytes = new AtomicLong();

  private volatile Channel channel;
  private volatile boolean open;
  private volatile long lastReceivedNanos = System.nanoTime();

  /**
   * When the socket last accepted outgoing data. Only the event loop uses this field and {@link
   * #toTakeBytes}.
   */
  private long takenNanos = System.nanoTime();

  private long toTakeBytes;

  /**
   * The handshake data that both sides sign to prove the cluster secret; null until the peer sends
   * a challenge.
   */
  private PeerSecret.Meeting meeting;

  /** Whether the peer supports message checksums. False until the handshake completes. */
  private volatile boolean checked;

  /** The string that identifies the peer's cluster; see {@link ClusterIdentityCheck}. */
  private volatile String lineage = "";

  private volatile Incarnation peer = Incarnation.UNKNOWN;

  /** Why the connection was closed, or null if it has not been closed. */
  private volatile String end;

  /**
   * Creates a connection that is not open yet.
   *
   * @param access provides the cluster secret and the checks of the peer's identity
   * @param address the peer's advertised address
   * @param encrypted whether the connection uses TLS
   * @param whenOpen runs on the event loop after the handshake succeeds
   */
  PeerConnection(
      Use use,
      PeerGreeting greeting,
      PeerAccess access,
      String address,
      boolean encrypted,
      Runnable whenOpen) {
    this.use = use;
    this.greeting = greeting;
    this.secret = access.secret();
    this.identityCheck = access.identityCheck();
    this.incarnations = access.incarnations();
    this.address = address;
    this.encrypted = encrypted;
    this.whenOpen = whenOpen;
  }

  boolean isOpen() {
    return open && end == null;
  }

  @Override
  public boolean isFull() {
    return unansweredBytes.get() >= UNANSWERED_BYTES_MAX;
  }

  /**
   * Whether any log entry at or below this index has been sent to the peer and still awaits a
   * response.
   */
  boolean owesAnswerFor(long index) {
    return calls.values().stream().anyMatch(call -> call.firstIndex() <= index);
  }

  boolean isIdle() {
    return calls.isEmpty();
  }

  boolean isClosed() {
    return end != null;
  }

  /**
   * Sends a request. Unless this method throws, the call is guaranteed to complete or fail. Running
   * out of memory causes an Error.
   *
   * @throws RuntimeException if the request cannot be sent
   */
  void send(Message request, PeerCall call) {
    send(request, call, 0);
  }

  /** Like {@link #send(Message, PeerCall)}, but may delay the request to batch it with others. */
  void send(Message request, PeerCall call, long delayNanos) {
    int number = lastNumber.incrementAndGet();
    ByteBuf frame = PeerMessage.encode(ByteBufAllocator.DEFAULT, number, request, checked);
    call.bytes(frame.readableBytes());
    unansweredBytes.addAndGet(call.bytes());
    calls.put(number, call);
    outbox.add(frame, delayNanos);
    if (end != null) {
      // Another thread may have closed the connection just before this call was registered, so fail
      // the call here.
      failAll();
    }
  }

  /** Removes a pending call. Returns null if it has already completed. */
  private PeerCall remove(int number) {
    PeerCall call = calls.remove(number);
    if (call != null) {
      unansweredBytes.addAndGet(-call.bytes());
    }
    return call;
  }

  /**
   * Fails calls that have timed out, and closes a silent connection, which the network may have
   * dropped without notice. Runs on the event loop.
   */
  void failLate(long nowNanos) {
    long movedNanos = movedNanos(nowNanos);
    boolean anyLate = false;
    for (Map.Entry<Integer, PeerCall> entry : calls.entrySet()) {
      if (entry.getValue().isLate(nowNanos, use == Use.BULK, movedNanos)) {
        PeerCall call = remove(entry.getKey());
        if (call != null) {
          anyLate = true;
          call.failed(new InvokeTimeoutException(address + " has not answered in time"));
        }
      }
    }
    if (anyLate && nowNanos - lastReceivedNanos > SILENCE_NANOS_MAX) {
      close("nothing was heard for " + TimeUnit.NANOSECONDS.toSeconds(SILENCE_NANOS_MAX) + " s");
    }
  }

  /**
   * Returns the last time at which the connection sent or received data. Sending is detected by a
   * change in the number of buffered bytes since the previous call.
   */
  private long movedNanos(long nowNanos) {
    Channel to = channel;
    ChannelOutboundBuffer waiting = to == null ? null : to.unsafe().outboundBuffer();
    long left = waiting == null ? 0 : waiting.totalPendingWriteBytes() - waiting.currentProgress();
    if (left != toTakeBytes) {
      toTakeBytes = left;
      takenNanos = nowNanos;
    }
    return takenNanos - lastReceivedNanos > 0 ? takenNanos : lastReceivedNanos;
  }

  /** Closes the connection if the peer turns out to belong to another cluster, or to none. */
  void verifyClusterIdentity() {
    if (!identityCheck.mayInclude(lineage)) {
      close(FORMER);
    } else if (incarnations.isFormer(peer)) {
      close(FORMER_MEMBER);
    }
  }

  /**
   * Fails all pending calls and closes the connection.
   *
   * @param reason ignored if the connection is already closed
   */
  void close(String reason) {
    synchronized (this) {
      if (end == null) {
        end = reason;
      }
    }
    if (open) {
      outbox.closeAfterSending();
    } else {
      outbox.close();
      Channel opening = channel;
      if (opening != null) {
        opening.close();
      }
    }
    failAll();
  }

  private void failAll() {
    for (Integer number : calls.keySet()) {
      PeerCall call = remove(number);
      if (call != null) {
        call.failed(new RemotingException(address + ": " + end));
      }
    }
  }

  // ---- Methods that run on the event loop

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    channel = context.channel();
    if (end != null) {
      channel.close();
      return;
    }
    context.executor().schedule(this::closeUnlessOpen, GREETING_MILLIS_MAX, TimeUnit.MILLISECONDS);
  }

  private void closeUnlessOpen() {
    if (!open) {
      close("has sent no greeting within " + GREETING_MILLIS_MAX + " ms");
    }
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    if (!encrypted) {
      greet();
    }
    context.fireChannelActive();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event == SslHandshakeCompletionEvent.SUCCESS) {
      greet();
    }
    context.fireUserEventTriggered(event);
  }

  private void greet() {
    channel.writeAndFlush(greeting.encode(channel.alloc()), channel.voidPromise());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
    lastReceivedNanos = System.nanoTime();
    super.channelRead(context, bytes);
  }

  @Override
  boolean greeting(ChannelHandlerContext context, ByteBuf content) throws PeerProtocolException {
    PeerGreeting.Reply reply = PeerGreeting.Reply.decode(content);
    if (!reply.first().isEmpty()) {
      throw new PeerProtocolException("refuses this member: " + reply.first());
    }
    if (meeting == null && !reply.second().isEmpty()) {
      meeting = new PeerSecret.Meeting(greeting, address, reply.second(), PeerSecret.newNonce());
      String proof = secret == null ? "" : secret.proof(PeerSecret.Side.CALLER, meeting);
      channel.writeAndFlush(
          new PeerGreeting.Reply(meeting.nonce(), proof).encode(channel.alloc()),
          channel.voidPromise());
      return false;
    }
    if (secret != null
        && (meeting == null || !secret.isProof(reply.second(), PeerSecret.Side.CALLED, meeting))) {
      throw new PeerProtocolException("is not trusted: " + PeerServer.NO_SECRET);
    }
    lineage = reply.lineage();
    checked = reply.checks();
    if (!identityCheck.mayInclude(lineage)) {
      throw new PeerProtocolException(FORMER);
    }
    peer = Incarnation.parse(reply.fourth());
    checkStillAMember();
    outbox.open(channel);
    open = true;
    if (end != null) {
      channel.close();
    }
    whenOpen.run();
    return true;
  }

  @Override
  void message(ChannelHandlerContext context, PeerMessage type, int number, Message message)
      throws PeerProtocolException {
    if (type.isRequest()) {
      throw new PeerProtocolException("answers with " + type);
    }
    // The member list may have changed since the handshake.
    checkStillAMember();
    // If the request has already timed out, its call is no longer registered, and the response is
    // dropped.
    PeerCall call = remove(number);
    if (call != null) {
      call.answered(message);
    }
  }

  private void checkStillAMember() throws PeerProtocolException {
    if (incarnations.isFormer(peer)) {
      throw new PeerProtocolException(FORMER_MEMBER);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) throws Exception {
    close("the connection is lost");
    super.channelInactive(context);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
    Throwable cause = PeerWarnings.causeOf(thrown);
    if (!PeerWarnings.isDisconnect(cause)) {
      PeerWarnings.warn("the member at " + address, cause);
    }
    close(String.valueOf(cause.getMessage()));
  }
}
