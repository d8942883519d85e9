package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import dev.lockstep.server.log.jraft.internals.RaftNode;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the AppendEntries requests of one connection in order. A request runs on the event loop
 * unless it might block; then it runs on another thread while later requests are queued. Confined
 * to the event loop.
 */
final class AppendQueue {
  private static final Logger LOG = LoggerFactory.getLogger(AppendQueue.class);

  /** The queue size at which reading from the connection pauses. */
  private static final long KEPT_BYTES_MAX = 16 << 20;

  private static final int REQUEST_BYTES = 512;

  /** Larger requests are handled off the event loop, so that they do not delay heartbeats. */
  private static final long LARGE_BYTES = 1 << 20;

  private final AppendRequests requests;
  private final Supplier<IncarnationCheck> incarnations;
  private final EventLoop eventLoop;
  private final Executor executor;
  private final Runnable onCapacityChange;
  private final Deque<Entry> kept = new ArrayDeque<>();
  private long keptBytes;
  private boolean busy;

  private record Entry(AppendEntriesRequest request, PeerAnswer answer) {
    long bytes() {
      return REQUEST_BYTES + request.getSerializedSize();
    }

    boolean isLarge() {
      return request.getData().size() > LARGE_BYTES;
    }

    /** Whether this is a heartbeat, as opposed to entries or a probe of the follower's position. */
    boolean isHeartbeat() {
      return request.getEntriesCount() == 0 && !request.hasData();
    }
  }

  /**
   * Creates the queue for one connection.
   *
   * @param executor runs requests that may block
   * @param onCapacityChange called when {@link #hasRoom} may have changed
   */
  AppendQueue(
      AppendRequests requests,
      Supplier<IncarnationCheck> incarnations,
      EventLoop eventLoop,
      Executor executor,
      Runnable onCapacityChange) {
    this.requests = requests;
    this.incarnations = incarnations;
    this.eventLoop = eventLoop;
    this.executor = executor;
    this.onCapacityChange = onCapacityChange;
  }

  boolean hasRoom() {
    return keptBytes < KEPT_BYTES_MAX;
  }

  void receive(AppendEntriesRequest request, PeerAnswer answer) {
    Entry entry = new Entry(request, answer);
    if (busy) {
      kept.add(entry);
      keptBytes += entry.bytes();
      onCapacityChange.run();
    } else {
      handle(entry);
    }
  }

  private void handle(Entry entry) {
    RaftNode member = memberFor(entry.request);
    boolean isQuick = !entry.isLarge() && !AttachedMemberList.isIn(entry.request);
    if (member != null && isQuick && member.beginAppend(entry.request)) {
      try {
        requests.handleRequest(entry.answer, entry.request);
      } finally {
        member.endAppend();
      }
      return;
    }
    long term = entry.request.getTerm();
    if (member != null && entry.isHeartbeat() && member.isAppendingIn(term)) {
      entry.answer.sendResponse(
          AppendEntriesResponse.newBuilder().setTerm(term).setSuccess(true).build());
      return;
    }
    busy = true;
    try {
      executor.execute(() -> handleElsewhere(member, entry));
    } catch (RejectedExecutionException e) {
      // The executor is shutting down or has no free thread. Refuse the request; the leader will
      // resend it.
      busy = false;
      requests.refuse(entry.answer);
    }
  }

  private void handleElsewhere(RaftNode member, Entry entry) {
    try {
      if (!AttachedMemberList.store(entry.request, incarnations.get(), entry.answer)) {
        return;
      }
      if (member != null && entry.isLarge()) {
        member.awaitAppend(entry.request);
        try {
          requests.handleRequest(entry.answer, entry.request);
        } finally {
          member.endAppend();
        }
      } else {
        requests.handleRequest(entry.answer, entry.request);
      }
      if (member != null) {
        member.settled(entry.request.getTerm());
      }
    } finally {
      try {
        eventLoop.execute(this::handleKept);
      } catch (RejectedExecutionException e) {
        LOG.debug("closed while a request was handled", e);
      }
    }
  }

  private void handleKept() {
    busy = false;
    while (!busy && !kept.isEmpty()) {
      Entry entry = kept.remove();
      keptBytes -= entry.bytes();
      handle(entry);
    }
    onCapacityChange.run();
  }

  private static RaftNode memberFor(AppendEntriesRequest request) {
    PeerId peer = new PeerId();
    return peer.parse(request.getPeerId())
            && NodeManager.getInstance().get(request.getGroupId(), peer) instanceof RaftNode member
        ? member
        : null;
  }
}
