package dev.lockstep.cli.shell;

import dev.lockstep.cli.GeneratedPage;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** SHELL.md lists the shell's commands. {@code -Drenew=true} renews the list. */
final class ShellPageTest {
  @Test
  void pageListsEveryCommand() throws IOException {
    StringBuilder table = new StringBuilder(GeneratedPage.header("command", "shows or does"));
    for (Commands.Name name : Commands.Name.values()) {
      String usage = (name.text + " " + name.arguments).strip();
      table.append(GeneratedPage.row("`" + usage + "`", name.description));
    }

    new GeneratedPage("start/SHELL.md").assertCurrent(part -> table.toString());
  }
}
