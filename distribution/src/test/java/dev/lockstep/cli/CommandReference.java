package dev.lockstep.cli;

import static dev.lockstep.cli.GeneratedPage.header;
import static dev.lockstep.cli.GeneratedPage.row;
import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.lockstep.server.cli.common.Settings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Writes the program's help texts as Markdown. */
final class CommandReference {
  private static final Pattern TRAILING_DEFAULT = Pattern.compile("(.*) Default: (.*)\\.");

  /** Headings for the groups of settings, by the name of their picocli mixin. */
  private static final Map<String, String> GROUPS =
      Map.of(
          "membership", "Membership",
          "archive", "Archive",
          "transactions", "Transactions",
          "limits", "Limits",
          "monitoring", "Monitoring",
          "web", "Web port",
          "security", "Security",
          "log", "Logging");

  private CommandReference() {}

  /** Returns a section for the command, followed by those of its subcommands. */
  static String commands(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    return Stream.concat(
            Stream.of(
                "## " + spec.qualifiedName(),
                wrap(prose(lines(spec.usageMessage().description()))),
                usage(command),
                table("command", subcommands(command).map(CommandReference::summary)),
                arguments(command),
                table(
                    "exit code",
                    spec.usageMessage().exitCodeList().entrySet().stream()
                        .map(code -> row(code.getKey(), prose(code.getValue())))),
                block(lines(spec.usageMessage().footer()).stripIndent())),
            subcommands(command).map(CommandReference::commands))
        .filter(paragraph -> !paragraph.isBlank())
        .map(String::strip)
        .collect(joining("\n\n"));
  }

  /** Returns a section for each group of the settings of {@code lockstep start}. */
  static String settings(CommandLine start) {
    Map<String, String> groups = new LinkedHashMap<>();
    Settings.settings(start)
        .filter(option -> !option.longestName().equals(Settings.FLAG))
        .forEach(option -> groups.merge(group(start, option), setting(option), String::concat));
    String header = header("setting", "default", "meaning");
    return groups.entrySet().stream()
        .map(group -> "## " + group.getKey() + "\n\n" + header + group.getValue())
        .collect(joining("\n"));
  }

  private static String group(CommandLine start, OptionSpec option) {
    // The port itself is not in the mixin, because "lockstep web" gives it another default.
    if (option.longestName().equals("--web-port")) {
      return GROUPS.get("web");
    }
    return start.getCommandSpec().mixins().entrySet().stream()
        .filter(mixin -> mixin.getValue().optionsMap().containsKey(option.longestName()))
        .flatMap(mixin -> Stream.ofNullable(GROUPS.get(mixin.getKey())))
        .findFirst()
        .orElse("Database and replication");
  }

  private static String setting(OptionSpec option) {
    boolean flag = option.arity().max() == 0;
    String name =
        "`%s = %s`"
            .formatted(option.longestName().substring(2), flag ? "true" : option.paramLabel());
    Matcher described = TRAILING_DEFAULT.matcher(description(option));
    if (described.matches()) {
      return row(name, described.group(2), described.group(1));
    }
    String unset = flag ? "false" : "";
    return row(
        name, option.defaultValue() == null ? unset : option.defaultValue(), description(option));
  }

  private static Stream<CommandLine> subcommands(CommandLine command) {
    return command.getSubcommands().values().stream()
        .distinct()
        .sorted(comparing(CommandLine::getCommandName));
  }

  private static String summary(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    String firstSentence = lines(spec.usageMessage().description()).split("(?<=\\.)\\s|\n", 2)[0];
    return row(
        "[`%s`](#%s)".formatted(spec.name(), spec.qualifiedName().replace(' ', '-')),
        prose(firstSentence));
  }

  private static String usage(CommandLine command) {
    if (!command.getSubcommands().isEmpty()) {
      return "";
    }
    CommandSpec spec = command.getCommandSpec();
    StringBuilder usage = new StringBuilder(spec.qualifiedName());
    for (OptionSpec option : spec.options()) {
      if (option.required() && option.group() == null) {
        usage.append(' ').append(label(option));
      }
    }
    usage.append(" [OPTIONS]");
    for (ArgSpec parameter : spec.positionalParameters()) {
      String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
      usage.append(' ').append(parameter.arity().min() == 0 ? "[" + label + "]" : label);
    }
    return block(usage.toString());
  }

  private static String arguments(CommandLine command) {
    if (command.getCommandName().equals("start")) {
      return "Each [setting](CONFIGURATION.md) is an option. `--config FILE` reads them from a"
          + " file.";
    }
    return table(
        "argument",
        Stream.<ArgSpec>concat(
                command.getCommandSpec().positionalParameters().stream(),
                Settings.settings(command))
            .filter(argument -> !argument.hidden())
            .map(argument -> row("`" + label(argument) + "`", description(argument))));
  }

  private static String label(ArgSpec argument) {
    if (argument instanceof OptionSpec option) {
      String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
      return String.join(", ", option.names()) + value;
    }
    return argument.paramLabel();
  }

  private static String description(ArgSpec argument) {
    return prose(lines(argument.description()).replace('\n', ' '));
  }

  private static String table(String subject, Stream<String> rows) {
    List<String> all = rows.toList();
    return all.isEmpty() ? "" : header(subject, "meaning") + String.join("", all);
  }

  private static String block(String code) {
    return code.isBlank() ? "" : "```\n" + code.stripTrailing() + "\n```";
  }

  /** Joins the lines of a help text, and resolves picocli's format specifiers. */
  private static String lines(String[] help) {
    return String.join("\n", help).replace("%n", "\n").replace("%%", "%");
  }

  /** Marks the quoted commands and the options in a help text as code. */
  private static String prose(String help) {
    return help.replaceAll("'(lockstep [^']+)'|(?<![\\w`-])(--[a-z][a-z-]*)", "`$1$2`");
  }

  private static String wrap(String text) {
    return text.replaceAll("(?=.{101})(.{1,100}) ", "$1\n");
  }
}
