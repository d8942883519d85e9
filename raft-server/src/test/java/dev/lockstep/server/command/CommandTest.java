package dev.lockstep.server.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.HeldLocks;
import dev.lockstep.protocol.History;
import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.stored.InitialContent;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The persisted formats, byte by byte: a change of one of these texts breaks existing logs. */
final class CommandTest {
  private static final SessionId SESSION = new SessionId(0x0102030405060708L, 0x090A0B0C0D0E0F10L);
  private static final String SESSION_HEX = "0102030405060708 090a0b0c0d0e0f10 ";

  static final StatementCommand INSERT =
      new StatementCommand(
          new StatementCall(
              "I",
              List.of(
                  new Object[] {null, 1L, -1.5},
                  new Object[] {"é", Long.MIN_VALUE, new byte[] {7, 8}})),
          Kind.CHANGE,
          Rows.GENERATED_KEYS,
          300);
  private static final String INSERT_HEX =
      "12 ac02 01 49 03 02"
          + " 00 01 02 02 bff8000000000000"
          + " 03 02 c3a9 01 ffffffffffffffffff01 04 02 0708 ";

  /** UTC+1, changing to UTC-2 ten hours after the epoch. */
  private static final byte[] ZONE = {(byte) 0x90, 0x1c, 2, 1, 10, 3};

  static final OpenSession OPEN = new OpenSession("shop", SESSION, 1_000);
  static final CloseSession CLOSE = new CloseSession("shop", SESSION, 1_000);
  static final Checkpoint CHECKPOINT = new Checkpoint("shop", new byte[] {1, 2}, 300, 5);
  static final RenewSession RENEW = new RenewSession("shop", SESSION, 1_000);
  static final FixContent FIX_CONTENT = new FixContent("shop");
  static final FoundDatabase FOUND =
      new FoundDatabase(
          "shop", 7, new RandomKey(new byte[RandomKey.BYTES]), new InitialContent(true, "de"));
  static final ExecuteCommand EXECUTE =
      new ExecuteCommand("shop", SESSION, 5, 1_000, -2, true, List.of(INSERT));
  static final TransactionCommand TRANSACTION =
      new TransactionCommand(
          "shop",
          SESSION,
          6,
          1_000,
          3,
          300,
          List.of(
              new Step(
                  List.of(new StatementCommand(new StatementCall("S"), Kind.QUERY, Rows.RESULT, 0)),
                  new Digest(2, 3))));

  @Test
  void commandsHaveFixedBytes() {
    check(OPEN, "01 01 04 73686f70 " + SESSION_HEX + "e807");
    check(FOUND, "07 12 04 73686f70 20 " + "00".repeat(32) + " 01 02 6465");
    check(CLOSE, "01 02 04 73686f70 " + SESSION_HEX + "e807");
    check(
        EXECUTE,
        "01 03 04 73686f70 " + SESSION_HEX + "05 e807 fffffffffffffffe 01 01 " + INSERT_HEX);
    check(
        TRANSACTION,
        "01 04 04 73686f70 "
            + SESSION_HEX
            + "06 e807 0000000000000003 ac02 01"
            + " 0000000000000002 0000000000000003 01 01 00 01 53 00 01");
    check(
        EXECUTE.withTriggerDigest(7),
        "03 03 04 73686f70 "
            + SESSION_HEX
            + "05 e807 fffffffffffffffe 11 01 "
            + INSERT_HEX
            + " 00000007");
    check(
        new TransactionCommand("shop", SESSION, 6, 1_000, 3, 0, 0, true, TRANSACTION.steps(), 7),
        "03 04 04 73686f70 "
            + SESSION_HEX
            + "06 e807 0000000000000003 00 04 01"
            + " 0000000000000002 0000000000000003 01 01 00 01 53 00 01 00000007");
    check(CHECKPOINT, "01 05 04 73686f70 02 0102 ac02 05");
    check(FIX_CONTENT, "01 06 04 73686f70");
    check(
        new SetMembers(
            "shop",
            "c-1",
            List.of(new ClusterMember("n1", "db1", 7300, 7400, ClusterMember.Role.LEARNER, "a"))),
        "01 08 04 73686f70 03 632d31 01 02 6e31 03 646231 8439 e839 01 01 61");
    check(new RaiseFormat("shop", 2), "01 09 04 73686f70 02");
    check(
        new RaiseFormat("shop", 2, new RandomKey(HexFormat.of().parseHex("5a".repeat(32)))),
        "02 09 04 73686f70 02 20 " + "5a".repeat(32));
    check(RENEW, "01 07 04 73686f70 " + SESSION_HEX + "e807");
    check(
        new ExecuteCommand("shop", SESSION, 5, 1_000, -2, false, true, List.of(INSERT)),
        "01 03 04 73686f70 " + SESSION_HEX + "05 e807 fffffffffffffffe 02 01 " + INSERT_HEX);
  }

  @Test
  void commandsOfFormat5HaveFixedBytes() {
    check(
        new RecordHistory("shop", History.founded("a", 7)),
        "05 0e 04 73686f70 0d 612c612c666f756e6465642c37 00");
    check(new RestoreUpload("shop", 7, 5, true, 9), "05 10 04 73686f70 0000000000000007 05 01 09");
  }

  @Test
  void commandsOfFormat2HaveFixedBytes() {
    check(new SetClock("shop", 1_000), "02 0a 04 73686f70 e807");
    check(new TrimFeed("shop", "f", 1_000), "03 0b 04 73686f70 01 66 e807");
    check(
        new BuildIndex("shop", BuildIndex.Step.ADVANCE, 7, 1_000, ""),
        "06 11 04 73686f70 01 07 e807 00");
    check(new RestartFeeds("shop", 1_000), "03 0c 04 73686f70 e807");
    check(
        new VoidedWrite("shop", new SessionId(1, 2), 3, 1_000),
        "04 0d 04 73686f70 0000000000000001 0000000000000002 03 e807");
    check(
        EXECUTE.withOperationsMax(300),
        "02 03 04 73686f70 " + SESSION_HEX + "05 e807 fffffffffffffffe 05 ac02 01 " + INSERT_HEX);
    check(
        new TransactionCommand("shop", SESSION, 6, 1_000, 3, 300, 300, false, TRANSACTION.steps()),
        "02 04 04 73686f70 "
            + SESSION_HEX
            + "06 e807 0000000000000003 ac02 03 ac02 01"
            + " 0000000000000002 0000000000000003 01 01 00 01 53 00 01");
  }

  @Test
  void aStatementOfAnotherTimeZoneHasFixedBytes() {
    ZoneOffsets zone = ZoneOffsets.parse(Base64.getEncoder().encodeToString(ZONE));

    check(
        executing(
            new StatementCommand(
                new StatementCall("I"),
                Kind.CHANGE,
                Rows.RESULT,
                0,
                new SessionContext(zone, SessionSettings.NONE))),
        "02 03 04 73686f70 "
            + SESSION_HEX
            + "05 e807 fffffffffffffffe 01 01 19 00 06 901c 02 01 0a 03 01 49 00 01");
    check(
        executing(
            new StatementCommand(
                new StatementCall("I"),
                Kind.CHANGE,
                Rows.NONE,
                0,
                new SessionContext(ZoneOffsets.LEFT_OUT, SessionSettings.NONE))),
        "02 03 04 73686f70 " + SESSION_HEX + "05 e807 fffffffffffffffe 01 01 18 00 00 01 49 00 01");
  }

  @Test
  void settingsPrecedeTheirStatementInFormat5() {
    SessionContext session = new SessionContext(null, SessionSettings.of(Map.of("a.b", "c")));

    check(
        executing(new StatementCommand(new StatementCall("I"), Kind.CHANGE, Rows.NONE, 0, session)),
        "05 03 04 73686f70 "
            + SESSION_HEX
            + "05 e807 fffffffffffffffe 01 01 70 01 03 612e62 01 63 10 00 01 49 00 01");
  }

  @Test
  void aCommitWithAnAnswerHasFixedBytes() {
    CommandResult answer = new Executed(List.of(StatementResult.ofCounts(7)));

    check(
        new TransactionCommand(
            "shop",
            SESSION,
            6,
            1_000,
            3,
            0,
            0,
            true,
            TRANSACTION.steps(),
            0,
            answer,
            HeldLocks.NONE,
            null),
        "06 04 04 73686f70 "
            + SESSION_HEX
            + "06 e807 0000000000000003 00 08 01"
            + " 0000000000000002 0000000000000003 01 01 00 01 53 00 01 01 01 01 07 00");
  }

  @Test
  void writesWithLocksHaveFixedBytes() {
    HeldLocks locks = new HeldLocks(List.of("a"));
    List<Step> steps = TRANSACTION.steps();

    check(
        new TransactionCommand(
            "shop", SESSION, 6, 1_000, 3, 0, 0, true, steps, 0, Done.INSTANCE, locks, null),
        "07 04 04 73686f70 "
            + SESSION_HEX
            + "06 e807 0000000000000003 00 20 01"
            + " 0000000000000002 0000000000000003 01 01 00 01 53 00 01 01 01 61");
    check(
        new ExecuteCommand(
            "shop",
            SESSION,
            6,
            1_000,
            3,
            false,
            false,
            0,
            true,
            steps.getFirst().statements(),
            0,
            locks),
        "07 03 04 73686f70 "
            + SESSION_HEX
            + "06 e807 0000000000000003 20 01 01 00 01 53 00 01 01 01 61");
  }

  @Test
  void aNoteOfLockHoldersHasFixedBytes() {
    check(new NoteLockHolders("shop", List.of(3L)), "07 13 04 73686f70 01 0000000000000003");
  }

  @Test
  void aCommitOfListedRowsHasFixedBytes() {
    StatementCommand write = new StatementCommand(new StatementCall("I"), Kind.CHANGE);
    List<Step> steps = List.of(new Step(List.of(write, write), new Digest(0, 2)));
    RowListing listing =
        new RowListing(List.of(new RowListing.OldRows("Q", List.of(-1L), 9)), 1, true, 2, 3);

    check(
        new TransactionCommand(
            "shop",
            SESSION,
            6,
            1_000,
            3,
            0,
            0,
            true,
            steps,
            0,
            Done.INSTANCE,
            HeldLocks.NONE,
            listing),
        "07 04 04 73686f70 "
            + SESSION_HEX
            + "06 e807 0000000000000003 00 10 01"
            + " 0000000000000000 0000000000000002 02 10 00 01 49 00 01 10 00 818040 00 01"
            + " 01 01 51 01 01 0000000000000009 02 01 04 06");
  }

  @Test
  void aStepWithNumbersHasFixedBytes() {
    List<StatementCommand> step =
        StatementCommand.withNumbers(
            List.of(new StatementCommand(new StatementCall("I"), Kind.CHANGE)),
            List.of(new NumberRange("s", 10, -1, 300)));

    check(
        new TransactionCommand(
            "shop", SESSION, 6, 1_000, 3, 300, List.of(new Step(step, new Digest(2, 3)))),
        "02 04 04 73686f70 "
            + SESSION_HEX
            + "06 e807 0000000000000003 ac02 00 01 0000000000000002 0000000000000003"
            + " 01 14 00 01 01 73 14 01 ac02 01 49 00 01");
  }

  @Test
  void aStatementWithASchemaDigestHasFixedBytes() {
    check(
        executing(new StatementCommand(new StatementCall("I"), Kind.CHANGE).withSchemaDigest(-2)),
        "03 03 04 73686f70 "
            + SESSION_HEX
            + "05 e807 fffffffffffffffe 01 01 90 00 01 49 00 01 fffffffe");
  }

  private static ExecuteCommand executing(StatementCommand statement) {
    return new ExecuteCommand("shop", SESSION, 5, 1_000, -2, true, List.of(statement));
  }

  @Test
  void onlyCallsOfNextvalNeedFormat2() {
    assertThat(formatOf("INSERT INTO t VALUES (\"NextVal\" /* of s */ ('s'))")).isEqualTo(2);
    // Statements that the previous version applied must stay in format 1, so that they work during
    // an upgrade.
    assertThat(formatOf("UPDATE counter SET nextvalue = nextval + 1")).isEqualTo(1);
    assertThat(formatOf("INSERT INTO t VALUES ('nextval(')")).isEqualTo(1);
    assertThat(formatOf("UPDATE s SET n = n + 1 RETURNING n AS `nextval('s')`")).isEqualTo(1);
  }

  private static int formatOf(String sql) {
    List<StatementCommand> statements =
        List.of(new StatementCommand(new StatementCall(sql), Kind.CHANGE));
    return new ExecuteCommand("shop", SESSION, 5, 1_000, -2, true, statements).entryFormat();
  }

  private static void check(Command command, String hex) {
    byte[] expected = HexFormat.of().parseHex(hex.replace(" ", ""));
    assertThat(HexFormat.of().formatHex(command.encode()))
        .isEqualTo(HexFormat.of().formatHex(expected));
    assertThat(Command.decode(expected)).isEqualTo(command);
  }

  @Test
  void resultsHaveFixedBytes() {
    check(Done.INSTANCE, "00");
    check(
        new Executed(
            List.of(
                StatementResult.ofCounts(1, 2),
                new StatementResult(
                    new long[] {1},
                    new StatementResult.RowSet(
                        true,
                        List.of(new Column("id", "t", "INTEGER")),
                        RowBatch.of(List.<Object[]>of(new Object[] {42L})),
                        0)))),
        "01 02 02 01 02 00 01 01 01 01 01 02 6964 01 74 07 494e5445474552 01 02 01 54 00");
    check(
        new Failed(Cause.TRANSACTION_LOST, "40001", 19, "lost", 1, 300),
        "02 03 05 3430303031 13 04 6c6f7374 01 ac02");
    check(new CommandResult.LockBusy("job", 300), "03 03 6a6f62 ac02");
    check(new CommandResult.OverBudget(300), "04 ac02");
  }

  private static void check(CommandResult result, String hex) {
    byte[] expected = HexFormat.of().parseHex(hex.replace(" ", ""));
    WireWriter out = new WireWriter();
    result.encode(out);
    assertThat(HexFormat.of().formatHex(out.toByteArray()))
        .isEqualTo(HexFormat.of().formatHex(expected));
    assertThat(CommandResult.decode(new WireReader(expected))).isEqualTo(result);
  }

  @Test
  void digestsAreFixed() {
    byte[] bytes = {1, 2, 3};
    assertThat(Digest.of(bytes, 0, 3)).hasToString("1a643eef0e1337a9494e4a403c239a65");
    assertThat(Digest.ZERO.next(1, bytes, 3)).hasToString("735d766d1a4b24e2eb3f7a3a895f21ac");
  }

  @Test
  void newerVersionIsRefusedInWordsForAPerson() {
    byte[] entry = OPEN.encode();
    entry[0] = 8;
    assertThatThrownBy(() -> Command.decode(entry))
        .isInstanceOf(ProtocolException.class)
        .hasMessage(
            "command of format version 8; this node reads up to version 7: it needs a newer"
                + " Lockstep");
  }

  @Test
  void everyCauseOfAFailureSurvivesItsEncoding() {
    for (Cause cause : Cause.values()) {
      Failed failed = new Failed(cause, "12345", "m");
      WireWriter out = new WireWriter();
      failed.encode(out);
      assertThat(CommandResult.decode(new WireReader(out.toByteArray()))).isEqualTo(failed);
    }
  }

  @Test
  void longMessageIsCut() {
    Failed failed = new Failed(Cause.STATEMENT, "42000", "é".repeat(100_000));
    WireWriter out = new WireWriter();
    failed.encode(out);
    assertThat(CommandResult.decode(new WireReader(out.toByteArray()))).isEqualTo(failed);
  }

  @Test
  void commandBeyondTheLimitIsRefused() {
    StatementCommand large =
        new StatementCommand(
            new StatementCall("I", List.<Object[]>of(new Object[] {new byte[Command.BYTES_MAX]})),
            Kind.CHANGE);
    ExecuteCommand command = new ExecuteCommand("shop", SESSION, 1, 1, 1, false, List.of(large));
    assertThatThrownBy(command::encode).isInstanceOf(ProtocolException.class);
  }
}
