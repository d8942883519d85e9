package dev.lockstep.sql.type.function;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One entry of the {@link FunctionTable}, with its overloads. Unless the entry says otherwise, the
 * function is immutable, and every SQLite evaluates it as written. An entry is changed only while
 * the table is built, so threads can share it.
 *
 * <p>A template is one self-contained SQL operand, in which {@code ?1}, {@code ?2} and so on stand
 * for the arguments.
 */
public final class SqlFunction {
  /** Which rows a function reads. */
  public enum Kind {
    SCALAR,
    AGGREGATE,
    WINDOW
  }

  /** What a result depends on besides the arguments. */
  public enum Volatility {
    IMMUTABLE,
    /** The clock, the session or the node. */
    STABLE,
    /** Each evaluation draws a random value. */
    RANDOM,
    /** Each evaluation changes something, such as a sequence. */
    SIDE_EFFECT
  }

  /** Whether other programs, such as sqlite3, can evaluate the stored form of a call. */
  public enum Portability {
    PORTABLE,
    FOR_SOME_ARGUMENTS,
    NODES_ONLY
  }

  private final List<String> names;
  private final String parameters;
  private final int argumentsMin;
  private final int argumentsMax;
  private final Kind kind;

  private final String description;
  private final List<String> examples;
  private Volatility volatility = Volatility.IMMUTABLE;
  private Portability portability = Portability.PORTABLE;

  private final List<Overload> overloads = new ArrayList<>();
  private @Nullable String javaName;
  private List<String> templates = List.of();
  private Function<List<Argument>, @Nullable String> singleUse = arguments -> null;
  private boolean onlyMeasuresAndCuts;
  private boolean takesWithinGroup;
  private boolean reservesNames = true;
  private boolean isDeclaredDeterministic = true;

  private SqlFunction(Kind kind, String signature, String description, String... examples) {
    int open = signature.indexOf('(');
    this.names = List.of(signature.substring(0, open).split(" "));
    this.parameters = signature.substring(open + 1, signature.length() - 1);
    this.argumentsMin = count(parameters.replaceFirst("(\\[|, \\.\\.\\.).*", ""));
    this.argumentsMax = parameters.contains("...") ? Integer.MAX_VALUE : count(parameters);
    this.kind = kind;

    this.description = description;
    this.examples = List.of(examples);
  }

  private static int count(String parameters) {
    return parameters.isEmpty() ? 0 : parameters.split(",", -1).length;
  }

  /**
   * Begins the entry of a scalar function.
   *
   * @param signature the names and parameters, such as {@code ceil ceiling(x)}, {@code round(x[,
   *     digits])} or {@code concat(value, ...)}
   * @param examples expressions over {@link FunctionTable#EXAMPLE_COLUMNS}. The manual shows the
   *     first, and the tests run all
   */
  static SqlFunction scalar(String signature, String description, String... examples) {
    return new SqlFunction(Kind.SCALAR, signature, description, examples);
  }

  static SqlFunction aggregate(String signature, String description, String... examples) {
    return new SqlFunction(Kind.AGGREGATE, signature, description, examples);
  }

  static SqlFunction window(String signature, String description, String... examples) {
    return new SqlFunction(Kind.WINDOW, signature, description, examples);
  }

  /** Begins the entry of a scalar function that the manual does not list. */
  static SqlFunction internal(String signature) {
    return scalar(signature, "").nodesOnly();
  }

  /** Adds overloads. Where arguments fit several equally well, the first wins. */
  SqlFunction with(Overload... more) {
    Stream.of(more).forEach(overload -> overloads.add(overload.in(this)));
    return this;
  }

  /**
   * Gives a template for each number of arguments, from the least. SQLite's mode uses them, and so
   * does an overload that is defined by {@link Application#template}.
   */
  SqlFunction template(String... byArgumentCount) {
    templates = List.of(byArgumentCount);
    return this;
  }

  /** Gives a template, or null, for calls with a volatile argument, which must not be repeated. */
  SqlFunction ifVolatile(Function<List<Argument>, @Nullable String> choice) {
    singleUse = choice;
    return this;
  }

  /** Says that the Java function {@code lockstep_name} computes some calls, also in stored SQL. */
  SqlFunction prefixed() {
    javaName = "lockstep_" + name();
    return this;
  }

  /**
   * Lets users give these names to their own functions, which calls then mean. A function that is
   * newer than 0.3.0 needs this, so that older scripts and dumps still run.
   */
  SqlFunction unreserved() {
    reservesNames = false;
    return this;
  }

  public boolean reservesNames() {
    return reservesNames;
  }

  /** Adds an overload that the Java function {@code lockstep_name} computes. */
  SqlFunction inJava(Overload overload) {
    return prefixed().nodesOnly().with(overload.inJava());
  }

  SqlFunction with(Volatility dependence) {
    volatility = dependence;
    return this;
  }

  SqlFunction nodesOnly() {
    portability = Portability.NODES_ONLY;
    return this;
  }

  /** Marks a function of nodes that replicas do not declare to SQLite as deterministic. */
  SqlFunction notIndexable() {
    isDeclaredDeterministic = false;
    return nodesOnly();
  }

  SqlFunction partlyPortable() {
    portability = Portability.FOR_SOME_ARGUMENTS;
    return this;
  }

  SqlFunction measuringAndCutting() {
    onlyMeasuresAndCuts = true;
    return this;
  }

  /** Permits WITHIN GROUP. */
  SqlFunction withinGroup() {
    takesWithinGroup = true;
    return this;
  }

  public String name() {
    return names.get(0);
  }

  /** Returns the name and its synonyms, in lower case. */
  public List<String> names() {
    return names;
  }

  /** Returns the parameters as the manual shows them. */
  public String parameters() {
    return parameters;
  }

  public boolean takes(int argumentCount) {
    return argumentCount >= argumentsMin && argumentCount <= argumentsMax;
  }

  public Kind kind() {
    return kind;
  }

  public Volatility volatility() {
    return volatility;
  }

  /** Whether it matters how often a call is evaluated. */
  public boolean isVolatile() {
    return volatility == Volatility.RANDOM || volatility == Volatility.SIDE_EFFECT;
  }

  /** Whether an index or a generated column can call the function. */
  public boolean isIndexable() {
    return kind == Kind.SCALAR && volatility == Volatility.IMMUTABLE && isDeclaredDeterministic;
  }

  public Portability portability() {
    return portability;
  }

  public String description() {
    return description;
  }

  public List<String> examples() {
    return examples;
  }

  public boolean hasTemplate(int argumentCount) {
    return takes(argumentCount) && argumentCount - argumentsMin < templates.size();
  }

  /** Returns the template for a call with these arguments. There must be one. */
  public String templateFor(List<Argument> arguments) {
    String special =
        arguments.stream().anyMatch(Argument::isVolatile) ? singleUse.apply(arguments) : null;
    return special == null ? templates.get(arguments.size() - argumentsMin) : special;
  }

  /**
   * Whether the template may repeat an argument such as {@code hex(randomblob(8))}, whose length is
   * fixed and whose characters are independent of each other.
   */
  public boolean onlyMeasuresAndCuts() {
    return onlyMeasuresAndCuts;
  }

  boolean takesWithinGroup() {
    return takesWithinGroup;
  }

  /** Returns the name of the {@linkplain #prefixed Java function}, or null. */
  public @Nullable String javaName() {
    return javaName;
  }

  public List<Overload> overloads() {
    return overloads;
  }
}
