package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.ScriptStep;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.WireWriter;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Records a transaction's requests and hashes of their results, so that the transaction can be
 * replayed on another node. If the recording exceeds its size limit, it is discarded, and the
 * transaction cannot survive a failover. Guarded by the client's lock.
 *
 * <p>Measuring a step means encoding it. Small steps are therefore counted by an upper bound, and
 * measured only when the bounds exceed the limit. A text that recurs counts once, as in the
 * message.
 */
final class TransactionScript {
  /** Steps up to this size are far below the protocol's limits, so encoding them cannot fail. */
  private static final int UNMEASURED_STEP_BYTES_MAX = 64 << 10;

  /** An upper bound for a step's flags, fetch size, row limit, fingerprint and counts. */
  private static final int STEP_HEADER_BYTES_MAX = 64;

  private final int bytesMax;
  private final List<Kept> steps = new ArrayList<>();
  private final List<Kept> unmeasured = new ArrayList<>();

  /** An upper bound for the size of the steps in {@code unmeasured}. */
  private long unmeasuredBound;

  /** The exact size of all other steps. */
  private long bytes;

  /** The first text of each measured step. */
  private final Set<String> texts = new HashSet<>();

  private boolean kept = true;

  /**
   * An executed request, kept for replay after a failover.
   *
   * @param receipt the node's data for repeating the request, including a hash of the results
   * @param cursors the server-side cursors of the results that did not fit in one response
   */
  private record Kept(ExecutionRequest request, Receipt receipt, List<Cursor> cursors) {
    /** Returns an upper bound for the encoded size; {@link Long#MAX_VALUE} for an unusual step. */
    long sizeBound() {
      StatementCall call = request.calls().get(0);
      boolean simple =
          request.calls().size() == 1
              && call.parameterRows().size() == 1
              && request.keys().columns().isEmpty()
              && receipt.numbers().isEmpty()
              && receipt.lockedRows().isEmpty()
              && cursors.isEmpty();
      return simple
          ? STEP_HEADER_BYTES_MAX + call.sizeBound() + request.settings().sizeBound()
          : Long.MAX_VALUE;
    }

    ScriptStep step() {
      return new ScriptStep(
          request.keys(),
          request.fetchSize(),
          request.maxRows(),
          request.calls(),
          receipt.seen(),
          receipt.numbers(),
          receipt.lockedRows(),
          cursors.isEmpty() ? List.of() : cursors.stream().map(Cursor::fetched).toList(),
          request.settings());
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
    steps.add(step);
    long bound = step.sizeBound();
    if (bound <= UNMEASURED_STEP_BYTES_MAX) {
      unmeasured.add(step);
      unmeasuredBound += bound;
    } else {
      measure(step);
    }
    if (!kept || bytes + unmeasuredBound > bytesMax) {
      unmeasured.forEach(this::measure);
      unmeasured.clear();
      unmeasuredBound = 0;
    }
    if (!kept) {
      steps.clear();
      texts.clear();
    }
  }

  private void measure(Kept step) {
    try {
      bytes += WireWriter.sizeOf(step.step()::encode, Limits.FRAME_BYTES_MAX);
      StatementCall first = step.request().calls().get(0);
      bytes -= texts.add(first.sql()) ? 0 : first.bytesSavedByReference();
      kept = kept && bytes <= bytesMax;
    } catch (ProtocolException e) {
      // The request is too large to be replayed in any message.
      kept = false;
    }
  }

  /** Returns an independent copy. */
  TransactionScript copy() {
    TransactionScript copy = new TransactionScript(bytesMax);
    copy.steps.addAll(steps);
    copy.unmeasured.addAll(unmeasured);
    copy.unmeasuredBound = unmeasuredBound;
    copy.bytes = bytes;
    copy.texts.addAll(texts);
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

  /** Returns a view of the steps, which takes constant time. */
  List<ScriptStep> steps() {
    return new AbstractList<>() {
      @Override
      public ScriptStep get(int index) {
        return steps.get(index).step();
      }

      @Override
      public int size() {
        return steps.size();
      }
    };
  }
}
