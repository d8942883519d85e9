package dev.lockstep.server.net;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.Message;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ScriptStep;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerPush;
import dev.lockstep.protocol.Topology;
import dev.lockstep.protocol.TransactionRequest;
import dev.lockstep.server.client.ClientConnection;
import dev.lockstep.server.client.ClientService;
import dev.lockstep.server.client.Conversation;
import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.sql.runtime.error.SqlState;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection: decodes frames into requests and writes the answers. Reading pauses while
 * the client does not consume answers or has too many pending requests. Confined to the event loop,
 * except where noted.
 *
 * <p>The event loop holds {@link #lock} while in this class, so that a worker can take the lock and
 * answer directly.
 */
final class ClientChannel extends ChannelInboundHandlerAdapter implements ClientConnection {
  private static final Logger LOG = LoggerFactory.getLogger(ClientChannel.class);

  /** How long a rejected client has to read the error before the connection is closed. */
  private static final long LINGER_MILLIS = 1_000;

  /** The estimated memory overhead per statement, excluding its SQL and parameters. */
  private static final long STATEMENT_BYTES = 200;

  private static final String TOO_MANY_REQUESTS = "too many large requests at the moment";

  private enum State {
    HANDSHAKE,
    OPEN,
    /**
     * Input is discarded. The socket closes once the last answer is sent and the peer disconnects.
     */
    CLOSING
  }

  private final ListenerOptions options;

  // The budgets for large requests and unsent answers. From the login on they are the database's.
  private MemoryBudget memory;
  private MemoryBudget results;

  private final ReplyQueueOf replyQueues;
  private final ReplyEncoder encoder;
  private final Handshake handshake;
  private final FrameAssembler assembler;

  /** Received buffers that have not been parsed yet. This class must release them. */
  private final Deque<ByteBuf> arrived = new ArrayDeque<>();

  private final ReentrantLock lock = new ReentrantLock();

  private ChannelHandlerContext context;
  private StalledClientDetector watch;
  private ClientOutput output;
  private long receivedBytes;
  private volatile ReplyQueue replyQueue;
  private State state = State.HANDSHAKE;
  private Conversation conversation;
  private Future<?> timeout;

  /** Whether a handshake response is being delayed. */
  private boolean delayed;

  /**
   * The last notification sent to the client about the change feed that it watches; null if none
   * was sent.
   */
  private ServerPush.FeedMoved announced;

  /** Runs when {@link #lock} is released; may be null. */
  private Runnable handOff;

  private int openRequests;
  private boolean reading;

  /** Looks up the reply queue of a channel's event loop. */
  interface ReplyQueueOf {
    ReplyQueue of(Channel channel);
  }

  ClientChannel(
      ClientRouter router,
      ListenerOptions options,
      MemoryBudget memory,
      ReplyQueueOf replyQueues,
      ReplyEncoder encoder,
      boolean overLimit) {

    this.options = options;
    this.memory = memory;
    this.results = memory;
    this.replyQueues = replyQueues;
    this.encoder = encoder;
    this.handshake = new Handshake(router, options, overLimit);
    this.assembler = new FrameAssembler(memory);
  }

  // ---- Methods that any thread may call

  @Override
  public String peer() {
    return String.valueOf(context.channel().remoteAddress());
  }

  @Override
  public String address() {
    return context.channel().remoteAddress() instanceof InetSocketAddress address
            && address.getAddress() != null
        ? address.getAddress().getHostAddress()
        : peer();
  }

  @Override
  public SSLSession tls() {
    SslHandler handler = context.pipeline().get(SslHandler.class);
    return handler == null ? null : handler.engine().getSession();
  }

  @Override
  public void execute(Runnable task) {
    try {
      context.executor().execute(() -> run(task));
    } catch (RejectedExecutionException e) {
      LOG.debug("{}: event loop is gone", peer(), e);
    }
  }

  /**
   * Runs a task while holding this connection's lock. If the task throws, closes the connection, so
   * that the client retries instead of waiting for an answer.
   */
  private void run(Runnable task) {
    try {
      locked(task);
    } catch (RuntimeException | Error e) {
      exceptionCaught(context, e);
    }
  }

  void locked(Runnable task) {
    lock.lock();
    try {
      task.run();
    } finally {
      unlock();
    }
  }

  /**
   * Waits for the release of {@link #lock}. A worker that is woken earlier often displaces the
   * event loop from its processor, finds the lock taken, and so cannot answer directly.
   */
  @Override
  public void handOff(Runnable task) {
    if (lock.isHeldByCurrentThread() && handOff == null) {
      handOff = task;
    } else {
      task.run();
    }
  }

  private void unlock() {
    Runnable due = lock.getHoldCount() == 1 ? handOff : null;
    if (due != null) {
      handOff = null;
    }
    lock.unlock();
    if (due != null) {
      due.run();
    }
  }

  /**
   * Sends a small answer directly from the calling worker, if the connection is otherwise idle.
   *
   * @return false if the event loop must send the answer instead
   */
  boolean answerDirectly(PendingRequest request) {
    if (context.executor().inEventLoop() || endsConnection(request.given()) || !lock.tryLock()) {
      return false;
    }
    ByteBuffer frame = null;
    try {
      if (state == State.OPEN
          && openRequests == 1
          && context.channel().config().isAutoRead()
          && !hasFeedMoved()) {
        frame = output.prepareDirectly(request.id(), request.decoratedAnswer());
      }
      if (frame != null) {
        memory.release(request.heldBytes());
        openRequests--;
        conversation.answered(request);
      }
    } finally {
      // Unlock before sending. The client's next request can arrive before this thread runs again,
      // and the event loop would then block on the lock.
      unlock();
      if (frame != null) {
        output.sendDirectly(frame);
      }
    }
    return frame != null;
  }

  Channel channel() {
    return context.channel();
  }

  ClientOutput output() {
    return output;
  }

  /** Queues an answer or an unsolicited message. */
  void reply(ReplyQueue.Reply reply) {
    replyQueue.add(reply);
  }

  /** Closes the connection if an application waits on it for an answer. */
  void closeIfWaiting() {
    execute(() -> {
      if (conversation != null && conversation.keepsApplicationWaiting()) {
        context.close();
      }
    });
  }

  /** Sends the current leader and members to the client, if the handshake is complete. */
  void push(Topology topology) {
    if (replyQueue == null) {
      // The connection is so new that it has no reply queue yet. Nothing needs to be sent, because
      // the response to the client's handshake will list the leader and the members.
      return;
    }
    reply(
        new ReplyQueue.Reply() {
          @Override
          public ClientChannel channel() {
            return ClientChannel.this;
          }

          @Override
          public void write() {
            if (state == State.OPEN) {
              output.write(Frame.UNASKED, new ServerPush.TopologyChanged(topology), 0);
            }
          }
        });
  }

  // ---- Methods that run on the event loop

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
    replyQueue = replyQueues.of(added.channel());
    watch = new StalledClientDetector(added.executor(), this::progress, this::stopped);
    output = new ClientOutput(added, encoder, results, watch, this::execute);
  }

  @Override
  public void channelActive(ChannelHandlerContext active) {
    timeout =
        context
            .executor()
            .schedule(
                () -> breach(Frame.UNASKED, handshake.overdue()),
                options.handshakeTimeoutMillis(),
                TimeUnit.MILLISECONDS);
    active.fireChannelActive();
  }

  @Override
  public void channelRead(ChannelHandlerContext from, Object message) {
    locked(() -> read((ByteBuf) message));
  }

  private void read(ByteBuf bytes) {
    if (state == State.CLOSING) {
      bytes.release();
      return;
    }
    receivedBytes += bytes.readableBytes();
    arrived.add(bytes);
    readFrames();
    if (assembler.holdsMemory()) {
      watch.begin();
    }
  }

  /** Returns a number that changes as long as the client keeps sending or receiving. */
  private long progress() {
    ChannelOutboundBuffer out = context.channel().unsafe().outboundBuffer();
    long unsent = out == null ? 0 : out.totalPendingWriteBytes();
    if (unsent > 0) {
      return receivedBytes + out.currentProgress() - unsent;
    }
    if (!assembler.holdsMemory()) {
      return StalledClientDetector.DONE;
    }
    // While this node has paused reading, the lack of progress is not the client's fault. Return an
    // ever-changing number then, so that the client is not disconnected as stalled.
    return mayRead() ? receivedBytes : System.nanoTime();
  }

  private void stopped() {
    LOG.info("{}: connection closed, because the client has stopped in a large message", peer());
    context.close();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext changed) {
    locked(this::readFrames);
    changed.fireChannelWritabilityChanged();
  }

  @Override
  public void channelInactive(ChannelHandlerContext inactive) {
    locked(this::release);
    inactive.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext removed) {
    locked(this::release);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext from, Throwable cause) {
    // A connection reset is routine; other errors get a higher log level.
    if (cause instanceof java.io.IOException) {
      LOG.debug("{}: {}", peer(), cause.toString());
    } else if (cause.getCause() instanceof SSLException refused) {
      // The client rejected the certificate, or uses an incompatible TLS version.
      LOG.info("{}: {}", peer(), refused.getMessage());
    } else {
      LOG.error("{}: connection closed", peer(), cause);
    }
    from.close();
  }

  private void readFrames() {
    // Guard against reentry from a request that is answered synchronously.
    if (reading) {
      return;
    }
    reading = true;
    try {
      while (mayRead() && !arrived.isEmpty()) {
        readFrame(arrived.peek());
        if (!arrived.isEmpty() && !arrived.peek().isReadable()) {
          arrived.poll().release();
        }
      }
    } catch (ProtocolException e) {
      breach(Frame.UNASKED, e.getMessage());
    } finally {
      reading = false;
    }
    if (state != State.CLOSING) {
      context.channel().config().setAutoRead(mayRead());
    }
  }

  private boolean mayRead() {
    return state != State.CLOSING
        && !delayed
        && openRequests < options.requestsPerConnectionMax()
        && context.channel().isWritable();
  }

  private void readFrame(ByteBuf in) {
    switch (assembler.read(in)) {
      case MORE -> {}
      case REFUSED -> refuse(assembler.refusedRequestId(), 0, TOO_MANY_REQUESTS);
      case FRAME -> {
        byte[] content = assembler.takeContent();
        long heldBytes = assembler.takeHeldBytes();
        Frame frame;
        try {
          frame = Frame.decodeFromClient(content);
        } catch (ProtocolException e) {
          memory.release(heldBytes);
          breach(Frame.requestId(content), e.getMessage());
          return;
        } catch (OutOfMemoryError e) {
          refuse(Frame.requestId(content), heldBytes, TOO_MANY_REQUESTS);
          return;
        }
        receive(frame, heldBytes);
      }
    }
  }

  private void receive(Frame frame, long heldBytes) {
    if (state == State.HANDSHAKE) {
      memory.release(heldBytes);
      greet(frame);
      return;
    }
    // If unsent results have used up their memory budget, reject a statement that belongs to a
    // transaction now, because it would produce its rows without checking that budget. An
    // autocommit query can proceed, because it reserves memory as it reads each batch of rows.
    if (frame.message() instanceof ClientMessage.Execute execute
        && execute.transaction() > 0
        && results.isFull()) {
      refuse(frame.requestId(), heldBytes, "too many results are waiting for slow clients");
      return;
    }
    long bytes = heldBytes + statementsIn(frame.message()) * STATEMENT_BYTES;
    boolean large = bytes > MemoryBudget.SMALL_BYTES;
    if (large && !memory.tryGrow(heldBytes, bytes)) {
      refuse(frame.requestId(), heldBytes, TOO_MANY_REQUESTS);
      return;
    }
    openRequests++;
    conversation.receive(
        new PendingRequest(
            this, frame.requestId(), (ClientMessage) frame.message(), large ? bytes : 0));
  }

  private static long statementsIn(Message message) {
    if (message instanceof ClientMessage.Execute execute) {
      return execute.calls().size();
    }
    long count = 0;
    if (message instanceof TransactionRequest.Resume resume) {
      for (ScriptStep step : resume.steps()) {
        count += step.calls().size();
      }
    }
    return count;
  }

  /** Rejects a request before it starts, so that the client can safely retry. */
  private void refuse(int requestId, long heldBytes, String why) {
    memory.release(heldBytes);
    handshake.refused(SqlState.OUT_OF_MEMORY.code());
    output.send(
        requestId, new ServerMessage.Failure(FailureKind.BUSY, SqlState.OUT_OF_MEMORY.code(), why));
  }

  private void greet(Frame frame) {
    CompletableFuture<ServerMessage.Failure> refusal = handshake.prepare(this, frame.message());
    if (refusal == null) {
      greetNow(frame);
      return;
    }
    delayHandshake(
        refusal,
        () -> {
          if (refusal.join() == null) {
            greetNow(frame);
          } else {
            closeWith(frame.requestId(), refusal.join());
          }
        });
  }

  private void greetNow(Frame frame) {
    try {
      greeted(frame.requestId(), handshake.take(this, frame.message()));
    } catch (ProtocolException e) {
      breach(frame.requestId(), e.getMessage());
    }
  }

  private void greeted(int requestId, ClientService.Greeting greeting) {
    if (greeting.due() == null) {
      answerHandshake(requestId, greeting);
      return;
    }
    delayHandshake(greeting.due(), () -> answerHandshake(requestId, greeting));
  }

  private void delayHandshake(CompletionStage<?> due, Runnable next) {
    delayed = true;
    due.thenRun(() ->
        execute(() -> {
          delayed = false;
          if (state == State.HANDSHAKE) {
            next.run();
            readFrames();
          }
        }));
  }

  private void answerHandshake(int requestId, ClientService.Greeting greeting) {
    if (greeting.next() != null) {
      output.send(requestId, greeting.answer());
      return;
    }
    if (greeting.conversation() == null) {
      closeWith(requestId, greeting.answer());
      return;
    }
    timeout.cancel(false);
    conversation = greeting.conversation();
    state = State.OPEN;
    memory = handshake.database().requests();
    results = handshake.database().service().results();
    assembler.allowLargeFrames(memory);
    output.chargeTo(results);
    output.send(requestId, greeting.answer());
  }

  /**
   * Writes a request's answer and resumes reading.
   *
   * @param answerBytes the memory charged by {@link ClientOutput#account}
   */
  void answered(PendingRequest request, ServerMessage answer, long answerBytes) {
    memory.release(request.heldBytes());
    openRequests--;
    boolean last = endsConnection(answer);
    if (state == State.OPEN && !last) {
      writeAnswer(request, answer, answerBytes);
    } else {
      results.release(answerBytes);
    }
    if (conversation != null) {
      conversation.answered(request);
    }
    if (state == State.OPEN) {
      if (last) {
        closeWith(request.id(), answer);
      } else {
        readFrames();
      }
    }
  }

  private boolean hasFeedMoved() {
    return !Objects.equals(conversation.feedMoved(), announced);
  }

  private static boolean endsConnection(ServerMessage answer) {
    return answer instanceof ServerMessage.Failure failure
        && failure.kind() == FailureKind.PROTOCOL;
  }

  /**
   * Writes a request's answer, or an error if the answer is too large. That error may roll back the
   * client's transaction, so call this method before the client's next request starts.
   */
  private void writeAnswer(PendingRequest request, ServerMessage answer, long answerBytes) {
    try {
      if (hasFeedMoved()) {
        announced = conversation.feedMoved();
        output.write(Frame.UNASKED, announced, 0);
      }
      output.write(request.id(), answer, answerBytes);
    } catch (ProtocolException e) {
      output.write(request.id(), conversation.tooLarge(request, e.getMessage()), 0);
    }
  }

  /** Closes the connection because an answer cannot be written. */
  void hangUp(Throwable cause) {
    // Close before logging. Logging may run out of memory, which would leave the connection open
    // and the client waiting.
    context.close();
    LOG.warn("{}: connection closed, because an answer cannot be written: {}", peer(), cause + "");
    handshake.refused(SqlState.OUT_OF_MEMORY.code());
  }

  /** Sends a last message, and closes when the client has had a chance to read it. */
  private void closeWith(int requestId, ServerMessage last) {
    if (context.channel().isActive()) {
      release();
      timeout =
          context.executor().schedule(() -> context.close(), LINGER_MILLIS, TimeUnit.MILLISECONDS);
      output.sendLast(requestId, last);
    }
  }

  private void breach(int requestId, String how) {
    LOG.info("{}: {}", peer(), how);
    closeWith(
        requestId,
        new ServerMessage.Failure(FailureKind.PROTOCOL, SqlState.PROTOCOL_VIOLATION.code(), how));
  }

  /** Releases all resources except the socket. Idempotent. */
  private void release() {
    state = State.CLOSING;
    watch.end();
    if (timeout != null) {
      timeout.cancel(false);
    }
    while (!arrived.isEmpty()) {
      arrived.poll().release();
    }
    assembler.close();
    if (conversation != null) {
      Conversation ended = conversation;
      conversation = null;
      ended.disconnected();
    }
  }
}
