package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.ScriptStep;
import dev.lockstep.protocol.WireWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The steps of a transaction, with what they have shown, so that another node can take them again.
 * One that grows beyond its limit is given up: the transaction cannot be carried over then. Guarded
 * by the client's lock.
 */
final class TransactionScript {
  private final int bytesMax;
  private final List<Kept> steps = new ArrayList<>();
  private int bytes;
  private boolean kept = true;

  /** A step, and those of its results that did not come whole. */
  private record Kept(Request request, Receipt receipt, List<Cursor> cursors) {
    ScriptStep step() {
      return new ScriptStep(
          request.keys(),
          request.fetchSize(),
          request.maxRows(),
          request.calls(),
          receipt.seen(),
          receipt.numbers(),
          receipt.lockedRows(),
          cursors.stream().map(Cursor::fetched).toList());
    }
  }

  TransactionScript(int bytesMax) {
    this.bytesMax = bytesMax;
  }

  void add(Request request, Receipt receipt, List<Cursor> cursors) {
    if (!kept) {
      return;
    }
    Kept step = new Kept(request, receipt, cursors);
    try {
      bytes += WireWriter.sizeOf(step.step()::encode, Limits.FRAME_BYTES_MAX);
      kept = bytes <= bytesMax;
    } catch (ProtocolException e) {
      // Larger than any message.
      kept = false;
    }
    if (kept) {
      steps.add(step);
    } else {
      steps.clear();
    }
  }

  /** One with the same steps, which goes on by itself. */
  TransactionScript copy() {
    TransactionScript copy = new TransactionScript(bytesMax);
    copy.steps.addAll(steps);
    copy.bytes = bytes;
    copy.kept = kept;
    return copy;
  }

  /** Whether the last step was this very request: the same may have come before. */
  @SuppressWarnings("ReferenceEquality")
  boolean endsWith(Request request) {
    return !steps.isEmpty() && steps.get(steps.size() - 1).request() == request;
  }

  /** Takes the last step back, if it was this very request. */
  void forget(Request request) {
    if (endsWith(request)) {
      steps.remove(steps.size() - 1);
    }
  }

  /** Whether no step was taken. */
  boolean isEmpty() {
    return kept && steps.isEmpty();
  }

  /** Whether all of its steps are there. */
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
