package dev.lockstep.server.cli.common;

import dev.lockstep.sql.syntax.text.NearestNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Supplies the options of {@code start} that are not given as flags. For example, {@code
 * --checkpoint-millis} can be set as the environment variable {@code LOCKSTEP_CHECKPOINT_MILLIS},
 * or as {@code checkpoint-millis} in the {@code --config} file. Flags override the environment,
 * which overrides the file. Empty values are ignored.
 */
public final class Settings implements IDefaultValueProvider {
  /** The option that names the settings file. */
  public static final String FLAG = "--config";

  private static final String PREFIX = "LOCKSTEP_";

  /**
   * Matches the environment variables that Kubernetes sets in every pod for services whose names
   * start with "lockstep". These variables are ignored.
   */
  private static final Pattern OF_KUBERNETES =
      Pattern.compile("LOCKSTEP_(\\w+_)?(SERVICE_HOST|SERVICE_PORT(_\\w+)?|PORT(_\\d+_\\w+)?)");

  /**
   * Environment variables that start with {@code LOCKSTEP_} but are not node settings, and are
   * ignored. Users set them for other commands or for the install path.
   */
  private static final Set<String> OF_OTHERS = Set.of("LOCKSTEP_URL", "LOCKSTEP_HOME");

  private final Map<String, Setting> byOption;

  private Settings(Map<String, Setting> byOption) {
    this.byOption = byOption;
  }

  /**
   * Reads settings from the environment, and from the settings file if the arguments or the
   * environment specify a file.
   *
   * @param command the command whose options are being set
   * @throws ParameterException if a setting matches no option of the command
   */
  public static Settings read(
      CommandLine command, List<String> args, Map<String, String> environment) {
    Map<String, Setting> fromEnvironment = environment(command, environment);
    Map<String, Setting> all = new HashMap<>();
    String file =
        Optional.ofNullable(flag(args))
            .or(() -> Optional.ofNullable(fromEnvironment.get(FLAG)).map(Setting::value))
            .orElse("");
    if (!file.isEmpty()) {
      all.putAll(file(command, Path.of(file)));
    }
    all.putAll(fromEnvironment);
    return new Settings(all);
  }

  /**
   * Returns the value of {@code --config}, or null. The arguments are scanned by hand, because
   * picocli asks for default values before it parses them.
   */
  private static String flag(List<String> args) {
    for (int i = 0; i < args.size(); i++) {
      if (args.get(i).startsWith(FLAG + "=")) {
        return args.get(i).substring(FLAG.length() + 1);
      }
      if (args.get(i).equals(FLAG) && i + 1 < args.size()) {
        return args.get(i + 1);
      }
    }
    return null;
  }

  private static Map<String, Setting> environment(
      CommandLine command, Map<String, String> environment) {
    Map<String, Setting> settings = new HashMap<>();
    new TreeMap<>(environment)
        .forEach((variable, value) -> {
          if (!variable.startsWith(PREFIX) || value.isBlank()) {
            return;
          }
          String option =
              "--" + variable.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '-');
          if (ArgumentEncoding.isDoubtful(value)) {
            throw new ParameterException(
                command,
                "variable "
                    + variable
                    + " of the environment was not understood: "
                    + ArgumentEncoding.ADVICE);
          }
          if (isSetting(command, option)) {
            settings.put(
                option, new Setting(value.strip(), "variable " + variable + " of the environment"));
          } else if (!OF_OTHERS.contains(variable) && !OF_KUBERNETES.matcher(variable).matches()) {
            throw unknown(
                command,
                "variable " + variable + " of the environment",
                option,
                Settings::variable);
          }
        });
    return settings;
  }

  private static Map<String, Setting> file(CommandLine command, Path file) {
    Map<String, Setting> settings = new HashMap<>();
    try {
      SettingsFile.read(file)
          .forEach((name, setting) -> {
            String option = "--" + name;
            if (!isSetting(command, option) || option.equals(FLAG)) {
              throw unknown(
                  command,
                  setting.origin() + ": '" + name + "'",
                  option,
                  nearest -> nearest.substring(2));
            }
            if (!setting.value().isEmpty()) {
              settings.put(option, setting);
            }
          });
    } catch (IOException e) {
      throw new ParameterException(command, e.getMessage(), e);
    }
    return settings;
  }

  private static ParameterException unknown(
      CommandLine command, String what, String option, UnaryOperator<String> name) {
    String nearest =
        NearestNames.best(option, settings(command).map(OptionSpec::longestName).toList())
            .map(suggestion -> "; did you mean " + name.apply(suggestion) + "?")
            .orElse("");
    return new ParameterException(command, what + " is not a setting" + nearest);
  }

  private static boolean isSetting(CommandLine command, String option) {
    return settings(command).anyMatch(setting -> setting.longestName().equals(option));
  }

  /** Returns the command's options that can be used as settings: all except help and version. */
  public static Stream<OptionSpec> settings(CommandLine command) {
    return command.getCommandSpec().options().stream()
        .filter(option -> !option.usageHelp() && !option.versionHelp());
  }

  /**
   * Returns the name of an option's environment variable, such as {@code LOCKSTEP_DATA} for {@code
   * --data}.
   */
  static String variable(String option) {
    return PREFIX + option.substring(2).replace('-', '_').toUpperCase(Locale.ROOT);
  }

  /** Returns an option's value from the environment or the file, if it is set there. */
  public Optional<String> value(String option) {
    return Optional.ofNullable(byOption.get(option)).map(Setting::value);
  }

  @Override
  public String defaultValue(ArgSpec argument) {
    Setting setting = setting(argument);
    return setting == null ? null : setting.value();
  }

  private Setting setting(ArgSpec argument) {
    return argument instanceof OptionSpec option ? byOption.get(option.longestName()) : null;
  }

  /**
   * Returns the environment variable or file line that supplied a rejected value. Returns an empty
   * string if the value came from the command line or its origin is unknown.
   */
  public String origin(ParameterException refused) {
    ArgSpec argument = refused.getArgSpec();
    if (argument != null) {
      Setting setting = setting(argument);
      return setting != null && setting.value().equals(refused.getValue()) ? setting.origin() : "";
    }
    CommandLine.ParseResult parsed = refused.getCommandLine().getParseResult();
    if (refused.getCause() instanceof OutOfRangeException number) {
      Setting setting = byOption.get(number.option());
      return setting == null || parsed.hasMatchedOption(number.option()) ? "" : setting.origin();
    }
    // The exception does not say which option is invalid. Find the option whose value appears in
    // the error message.
    List<String> quoted =
        settings(refused.getCommandLine())
            .filter(option -> isQuoted(refused.getMessage(), option, parsed))
            .map(option ->
                parsed.hasMatchedOption(option)
                    ? ""
                    : option.longestName().substring(2) + " at " + setting(option).origin())
            .toList();
    return quoted.size() == 1 ? quoted.get(0) : "";
  }

  private boolean isQuoted(String message, OptionSpec option, CommandLine.ParseResult parsed) {
    List<String> values =
        parsed.hasMatchedOption(option)
            ? option.originalStringValues()
            : setting(option) == null ? List.of() : List.of(setting(option).value());
    return values.stream()
        .flatMap(value -> Stream.of(value.split(",")))
        .filter(value -> !value.isBlank())
        .anyMatch(value ->
            Pattern.compile("(?<![\\w.-])" + Pattern.quote(value) + "(?![\\w-])")
                .matcher(message)
                .find());
  }
}
