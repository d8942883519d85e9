package dev.lockstep.server.cli.admin;

import dev.lockstep.protocol.AdminRequest.ResetClock;
import dev.lockstep.protocol.ServerMessage.Done;
import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.AdminLoginFlags;
import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.node.admin.DatabaseLocator;
import dev.lockstep.server.node.admin.LeaderCall;
import dev.lockstep.server.node.admin.LeaderWait;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Resets the database's clock, which otherwise never moves backwards, to the nodes' system time.
 */
@Command(
    name = "reset-clock",
    description = {
      "Sets the time of the database back to that of the nodes. It never goes back by itself, so"
          + " that CURRENT_TIMESTAMP stands still after a write with a clock that was ahead:"
          + " 'lockstep status' says so. Correct the nodes' clocks first.",
      "What was stored with a wrong time stays as it is. Transactions that are open fail with"
          + " 40001."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:done", "1:nothing was changed; the message says why"})
public final class ResetClockCommand implements Callable<Integer> {
  private static final int ANSWER_MILLIS = 15_000;

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "HOST:PORT",
      description = "Address for clients of any node. The leader is found from it.")
  private String address;

  @Mixin private DatabaseFlag database;
  @Mixin private AdminLoginFlags login;

  @Override
  public Integer call() {
    try {
      DatabaseLocator.Located found =
          database.locate(
              login.open(),
              Addresses.parse(spec.commandLine(), address),
              ANSWER_MILLIS,
              spec.commandLine().getErr());
      LeaderWait.repeat(() ->
          LeaderCall.ask(
              found.login(), List.of(found.node()), Done.class, new ResetClock(), ANSWER_MILLIS));
      spec.commandLine().getOut().println("the time of the database is that of the nodes again");
      return ExitCodes.OK;
    } catch (IOException e) {
      spec.commandLine().getErr().println("lockstep: " + e.getMessage());
      return ExitCodes.FAILED;
    }
  }
}
