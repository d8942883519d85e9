package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.ScriptStep;
import dev.lockstep.protocol.WireWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Records a transaction's requests and hashes of their results, so that the transaction can be
 * replayed on another node. If the recording exceeds its size limit, it is discarded, and the
 * transaction cannot survive a failover. Guarded by the client's lock.
 */
final class TransactionScript {
  private final int bytesMax;
  private final List<Kept> steps = new ArrayList<>();
  private int bytes;
  private boolean kept = true;

  /**
   * An executed request, kept for replay after a failover.
   *
   * @param receipt the node's data for repeating the request, including a hash of the results
   * @param cursors the server-side cursors of the results that did not fit in one response
   */
  private record Kept(ExecutionRequest request, Receipt receipt, List<Cursor> cursors) {
    ScriptStep step() {
      return new ScriptStep(
          request.keys(),
          request.fetchSize(),
          request.maxRows(),
          request.calls(),
          receipt.seen(),
          receipt.numbers(),
          receipt.lockedRows(),
          cursors.isEmpty() ? List.of() : cursors.stream().map(Cursor::fetched).toList());
    }
  }

  TransactionScript(int bytesMax) {
    this.bytesMax = bytesMax;
  }

  void add(ExecutionRequest request, Receipt receipt, List<Cursor> cursors) {
    if (!kept) {
      return;
    }
    Kept step = new Kept(request, receipt, cursors);
    try {
      bytes += WireWriter.sizeOf(step.step()::encode, Limits.FRAME_BYTES_MAX);
      kept = bytes <= bytesMax;
    } catch (ProtocolException e) {
      // The request is too large to be replayed in any message.
      kept = false;
    }
    if (kept) {
      steps.add(step);
    } else {
      steps.clear();
    }
  }

  /** Returns an independent copy. */
  TransactionScript copy() {
    TransactionScript copy = new TransactionScript(bytesMax);
    copy.steps.addAll(steps);
    copy.bytes = bytes;
    copy.kept = kept;
    return copy;
  }

  /**
   * Returns whether the given request was recorded last. Compares by identity, because a
   * transaction may contain equal requests.
   */
  @SuppressWarnings("ReferenceEquality")
  boolean endsWith(ExecutionRequest request) {
    return !steps.isEmpty() && steps.get(steps.size() - 1).request() == request;
  }

  /** Removes the last recorded request if it is the given instance. */
  void forget(ExecutionRequest request) {
    if (endsWith(request)) {
      steps.remove(steps.size() - 1);
    }
  }

  /** Returns whether the transaction has executed no request yet. */
  boolean isEmpty() {
    return kept && steps.isEmpty();
  }

  /**
   * Returns whether all of the transaction's requests are still recorded, so that replay is
   * possible.
   */
  boolean isKept() {
    return kept;
  }

  int bytesMax() {
    return bytesMax;
  }

  List<ScriptStep> steps() {
    return steps.stream().map(Kept::step).toList();
  }
}
