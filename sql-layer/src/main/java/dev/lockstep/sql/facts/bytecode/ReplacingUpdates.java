package dev.lockstep.sql.facts.bytecode;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds an UPDATE OR REPLACE that can corrupt an index. SQLite computes the new row, deletes the
 * conflicting one, and runs that row's foreign key actions. If those change the row being updated,
 * SQLite overwrites the change in the table but keeps it in the indexes.
 */
final class ReplacingUpdates {

  /** SQLite's OPFLAG_ISUPDATE flag in operand P5 of the Insert opcode. */
  private static final int UPDATES = 0x04;

  /** What the bytecode read so far does with a write cursor. */
  private static final class Cursor {
    final int root;

    /** The table's name once a row has been deleted, otherwise null. */
    String deletesFrom;

    boolean runsActions;

    /** Whether a row is sought after the last deletion, as an UPDATE without a rowid does. */
    boolean seeksAgain;

    boolean stores;
    boolean updatesAfterActions;

    Cursor(int root) {
      this.root = root;
    }
  }

  private final List<Cursor> all = new ArrayList<>();
  private final Map<Integer, Cursor> ofProgram = new HashMap<>();

  /** Adds the next row of EXPLAIN's output. */
  void add(String opcode, Instruction op) {
    switch (opcode) {
      case "Init" -> ofProgram.clear();
      case "OpenWrite" -> {
        Cursor opened = new Cursor(op.p2());
        all.add(opened);
        ofProgram.put(op.p1(), opened);
      }
      case "Program" ->
          ofProgram.values().forEach(cursor -> cursor.runsActions |= cursor.deletesFrom != null);
      case "Delete", "NotFound", "Insert", "IdxInsert" -> {
        Cursor cursor = ofProgram.get(op.p1());
        if (cursor != null) {
          use(cursor, opcode, op);
        }
      }
      default -> {}
    }
  }

  private static void use(Cursor cursor, String opcode, Instruction op) {
    if (opcode.equals("NotFound")) {
      cursor.seeksAgain = true;
    } else if (!opcode.equals("Delete")) {
      cursor.stores = true;
      cursor.updatesAfterActions |=
          cursor.runsActions && (cursor.seeksAgain || (op.p5() & UPDATES) != 0);
    } else if (op.p4() != null) {
      cursor.deletesFrom = op.p4();
      cursor.seeksAgain = false;
    }
  }

  /** Returns the name of a table whose indexes the statement can corrupt, or null. */
  String endangeredTable(Connection connection) throws SQLException {
    for (Cursor cursor : all) {
      if (cursor.updatesAfterActions && storesInto(cursor.root) > 1) {
        // EXPLAIN does not say who calls a subprogram, so the other store may be an update
        // trigger's.
        String delete = "DELETE FROM main." + SqlNames.quoted(cursor.deletesFrom);
        if (Program.explain(connection, delete).replacing.storesInto(cursor.root) > 0) {
          return cursor.deletesFrom;
        }
      }
    }
    return null;
  }

  private long storesInto(int root) {
    return all.stream().filter(cursor -> cursor.root == root && cursor.stores).count();
  }
}
