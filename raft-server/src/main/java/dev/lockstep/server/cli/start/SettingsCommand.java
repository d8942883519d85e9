package dev.lockstep.server.cli.start;

import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.Settings;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The {@code lockstep settings} command, which prints a settings file that lists every option of
 * {@code lockstep start} with its default.
 */
@Command(
    name = "settings",
    description =
        "Prints a file for 'lockstep start --config' with all settings, their descriptions and"
            + " their defaults.",
    mixinStandardHelpOptions = true)
public final class SettingsCommand implements Callable<Integer> {
  private static final String HEADER =
      """
      # Settings of a Lockstep node, for: lockstep start --config FILE
      #
      # A line is name = value. The value needs no quotes, and no character in it is special. Each setting is also
      # a flag (--data) and an environment variable (LOCKSTEP_DATA). A flag overrides the variable, and the variable
      # overrides this file. Unknown names are refused.
      #
      # Each setting below has its default, or in capitals what you have to fill in. A single node to try things needs:
      #
      #   cluster = demo
      #   node = n1
      #   members = n1=127.0.0.1:7410:7400
      #   data = data/n1
      """;

  private static final int WIDTH = 110;

  @Spec private CommandSpec spec;

  @Option(names = "--markdown", description = "Prints them as a Markdown table.")
  private boolean markdown;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    CommandLine start = spec.parent().subcommands().get(StartCommand.NAME);
    List<OptionSpec> settings =
        Settings.settings(start)
            .filter(option -> !option.longestName().equals(Settings.FLAG))
            .toList();
    if (markdown) {
      out.println("| setting | default | |");
      out.println("|---|---|---|");
      settings.forEach(option ->
          out.println(
              "| `%s` | %s | %s |"
                  .formatted(
                      name(option),
                      value(option).isEmpty() ? "" : "`" + value(option) + "`",
                      description(option).replace("|", "\\|"))));
    } else {
      out.print(HEADER);
      settings.forEach(option -> print(option, out));
    }
    out.flush();
    return ExitCodes.OK;
  }

  private static void print(OptionSpec option, PrintWriter out) {
    out.println();
    StringBuilder line = new StringBuilder("#");
    for (String word : description(option).split(" ")) {
      if (line.length() + word.length() >= WIDTH) {
        out.println(line);
        line.setLength(1);
      }
      line.append(' ').append(word);
    }
    out.println(line);
    String value = value(option).isEmpty() ? option.paramLabel() : value(option);
    out.println("#" + name(option) + " = " + value);
  }

  private static String name(OptionSpec option) {
    return option.longestName().substring(2);
  }

  /** Returns an option's default value, or an empty string if the option has no default. */
  private static String value(OptionSpec option) {
    String value = option.defaultValue();
    if (value == null) {
      return option.arity().max() == 0 ? "false" : "";
    }
    return value;
  }

  /** Returns an option's description without its default, which is printed separately. */
  private static String description(OptionSpec option) {
    String text = String.join(" ", option.description());
    String ending = " Default: " + option.defaultValue() + ".";
    return text.endsWith(ending) ? text.substring(0, text.length() - ending.length()) : text;
  }
}
