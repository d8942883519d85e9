package dev.lockstep.server.lock;

import dev.lockstep.sql.rows.KeyRange;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits how many transactions run at once. For a limit of n, the gate has n slots, and each
 * transaction must lock the slot that it is assigned. Guarded by the {@link ContentionPolicy}.
 */
public final class AdmissionGate {
  private final long id;
  private final List<Slot> slots = new ArrayList<>();

  /** A place for one running transaction. */
  public static final class Slot {
    private final Lock lock;

    /** The number of open transactions that were assigned this slot. */
    private int assigned;

    private Slot(String name) {
      lock = new Lock(LockMode.ADMISSION, KeyRange.wholeTable(name));
    }

    public Lock lock() {
      return lock;
    }

    void leave() {
      assigned--;
    }
  }

  AdmissionGate(long id) {
    this.id = id;
  }

  /**
   * Assigns a transaction the slot with the shortest queue. If the slots were assigned in rotation,
   * all clients would soon be waiting behind one slow transaction.
   */
  Slot enter(int limit) {
    while (slots.size() < limit) {
      slots.add(new Slot(id + "/" + slots.size()));
    }
    Slot shortest = slots.get(0);
    for (Slot slot : slots.subList(1, limit)) {
      if (slot.assigned < shortest.assigned) {
        shortest = slot;
      }
    }
    shortest.assigned++;
    return shortest;
  }
}
