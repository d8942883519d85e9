package dev.lockstep.sql.facts.bytecode;

import dev.lockstep.sql.runtime.stored.InternalTables;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Analyses a statement's SQLite bytecode to find out how the rows that it writes get their rowids.
 * Triggers and foreign key actions are included. Like {@link Program}, this class reads the output
 * of EXPLAIN, which may change between SQLite versions.
 */
public final class RowidProgram {
  /**
   * The table of AUTOINCREMENT counters. SQLite's own writes to it carry no table name in EXPLAIN.
   */
  public static final String SEQUENCES = "sqlite_sequence";

  private static final int MAIN = 0;
  private static final int ROOT_IN_REGISTER = 0x10;

  /** SQLite's OE_Abort code: a constraint violation rolls back only the current statement. */
  private static final int ABORT = 2;

  /** SQLite's OPFLAG_ISUPDATE flag: the Insert opcode is part of an UPDATE. */
  private static final int UPDATES = 0x04;

  /**
   * SQLite's OPFLAG_APPEND flag: the Insert opcode uses a rowid that SQLite generated with
   * NewRowid.
   */
  private static final int APPENDS = 0x08;

  /** SQLite's OPFLAG_ISNOOP flag: the Delete opcode does not really remove the row. */
  private static final int NO_OPERATION = 0x40;

  /** OPFLAG_PREFORMAT of Insert: the row is copied from another table, possibly with its rowid. */
  private static final int COPIES = 0x80;

  private final Map<Integer, Target> targets = new HashMap<>();
  private final Map<Integer, Integer> cursors = new HashMap<>();
  private final Set<Integer> integerRegisters = new HashSet<>();
  private final List<Draw> draws = new ArrayList<>();
  private int parts;
  private int prologue;
  private boolean writesVirtualTable;
  private boolean changesRowids;
  private boolean aborts;

  /** An instruction that generates a rowid, in the main program or a trigger. */
  private static final class Draw {
    private final Target target;
    private final int address;
    private final boolean inMain;
    private boolean repeated;

    Draw(Target target, int address, boolean inMain) {
      this.target = target;
      this.address = address;
      this.inMain = inMain;
    }
  }

  /**
   * Records how the statement writes to one table or index, in particular how new rows get their
   * rowids. For an index, the field {@code name} is null.
   */
  public static final class Target {
    private String name;
    private int puts;
    private int picks;
    private boolean removes;
    private boolean chosen;
    private boolean oncePicked;
    private boolean autoincrement;

    /** Returns the table's name. */
    public String name() {
      return name;
    }

    /**
     * Whether SQLite may have to generate a rowid for this table after the same statement has
     * already stored a row in it. That matters because the earlier row may have taken the largest
     * possible rowid.
     */
    public boolean picksAfterPut() {
      return picks > 0 && !oncePicked;
    }

    /** Whether the statement may delete rows of this table or change their rowids. */
    public boolean removes() {
      return removes;
    }

    /**
     * Whether the statement may specify a rowid for this table itself, instead of letting SQLite
     * generate the next one.
     */
    public boolean chosen() {
      return chosen;
    }

    /** Whether rowids are picked by AUTOINCREMENT. */
    public boolean autoincrement() {
      return autoincrement;
    }
  }

  public static RowidProgram explain(Connection connection, String sql) throws SQLException {
    RowidProgram program = new RowidProgram();
    try (PreparedStatement statement = connection.prepareStatement(Instruction.explaining(sql));
        ResultSet rows = statement.executeQuery()) {
      while (rows.next()) {
        program.add(rows);
      }
    }
    program.finish();
    return program;
  }

  private void add(ResultSet row) throws SQLException {
    int address = row.getInt(1);
    int p1 = row.getInt(3);
    if (address == 0) {
      parts++;
      cursors.clear();
      integerRegisters.clear();
    }
    switch (row.getString(2)) {
      case "Init" -> prologue = parts == 1 ? row.getInt(4) : prologue;
      case "OpenWrite" -> open(p1, row);
      case "OpenRead", "OpenEphemeral", "OpenAutoindex", "OpenPseudo", "SorterOpen", "VOpen" ->
          cursors.remove(p1);
      case "MustBeInt" -> integerRegisters.add(p1);
      case "NewRowid" -> pick(p1, address, row.getInt(5) != 0);
      case "Insert" -> put(p1, row);
      case "Delete" -> {
        if ((row.getInt(7) & NO_OPERATION) == 0 && cursors.containsKey(p1)) {
          target(cursors.get(p1)).removes = true;
        }
      }
      case "Clear" -> target(p1).removes = true;
      case "Next", "Prev", "SorterNext", "VNext", "Goto" -> jump(address, row.getInt(4));
      case "VUpdate" -> writesVirtualTable = true;
      case "Halt", "HaltIfNull" -> aborts |= p1 != 0 && row.getInt(4) == ABORT;
      default -> {}
    }
  }

  private void open(int cursor, ResultSet row) throws SQLException {
    if (row.getInt(5) == MAIN && (row.getInt(7) & ROOT_IN_REGISTER) == 0) {
      cursors.put(cursor, row.getInt(4));
    } else {
      cursors.remove(cursor);
    }
  }

  private Target target(int root) {
    return targets.computeIfAbsent(root, any -> new Target());
  }

  private void pick(int cursor, int address, boolean autoincrement) {
    Integer root = cursors.get(cursor);
    if (root != null) {
      Target target = target(root);
      target.picks++;
      target.autoincrement |= autoincrement;
      draws.add(new Draw(target, address, parts == 1));
    }
  }

  private void put(int cursor, ResultSet row) throws SQLException {
    Integer root = cursors.get(cursor);
    String name = row.getString(6);
    if (root == null || name == null) {
      return;
    }
    int flags = row.getInt(7);
    boolean update = (flags & UPDATES) != 0;
    if (name.equals(SEQUENCES)) {
      target(root).name = name;
      changesRowids = true;
      return;
    }
    if (update && !integerRegisters.contains(row.getInt(5))) {
      return;
    }
    Target target = target(root);
    target.name = name;
    target.puts++;
    target.removes |= update;
    target.chosen |= update || (flags & APPENDS) == 0 || (flags & COPIES) != 0;
    changesRowids |= update;
  }

  private void jump(int address, int to) {
    if (parts == 1 && to < address && address < prologue) {
      for (Draw draw : draws) {
        draw.repeated |= draw.inMain && draw.address >= to;
      }
    }
  }

  private void finish() {
    targets
        .values()
        .removeIf(
            target -> target.name == null || target.name.startsWith(InternalTables.FEED_PREFIX));
    for (Draw draw : draws) {
      Target target = draw.target;
      target.oncePicked = target.picks == 1 && target.puts == 1 && draw.inMain && !draw.repeated;
    }
  }

  /**
   * Returns the tables in which the statement may assign a rowid, by an INSERT or by an UPDATE of
   * the rowid.
   */
  public Collection<Target> targets() {
    return targets.values();
  }

  /** Whether the statement writes a virtual table, whose rows are stored in shadow tables. */
  public boolean writesVirtualTable() {
    return writesVirtualTable;
  }

  /** Whether the statement may update a rowid or explicitly write an AUTOINCREMENT counter. */
  public boolean changesRowids() {
    return changesRowids;
  }

  /**
   * Whether SQLite has compiled the statement so that a failure can undo just this statement. If
   * not, a failure such as running out of AUTOINCREMENT values rolls back the whole transaction.
   */
  public boolean aborts() {
    return aborts;
  }
}
