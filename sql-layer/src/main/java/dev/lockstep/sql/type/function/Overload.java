package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Meaning;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.type.SqlType;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One meaning of an operator or a function. Unless it says otherwise, SQLite evaluates it as
 * written. An overload is changed only while the catalog is built, so threads can share it.
 */
public final class Overload implements Meaning {
  /** Gives the type of the result, and refuses what the signature cannot. */
  public interface Typing {
    SqlType of(Application call) throws StatementException;
  }

  /** Gives a {@link Template} in the standard mode's SQL, which the binder inlines. */
  public interface Definition {
    String of(Application call) throws StatementException, SQLException;
  }

  /** Writes SQLite's SQL. */
  public interface Lowering {
    Operand of(Call call) throws StatementException;
  }

  /** Another aggregate that takes over the call's clauses, and a template for its argument. */
  public record Synonym(String function, String argument) {}

  private Signature signature;
  private List<String> names = List.of();
  private @Nullable SqlFunction function;
  private Predicate<Application> condition = call -> true;
  private Typing typing = call -> SqlType.DYNAMIC;
  private @Nullable SqlType fixedResult;
  private @Nullable Definition definition;
  private @Nullable Synonym synonym;
  private Lowering lowering = Call::keep;
  private boolean isScalar;
  private boolean takesLocalTimes;

  private Overload(List<ParameterType> parameters) {
    signature = new Signature(parameters, parameters.size(), false);
  }

  /** Begins an overload of the {@link SqlFunction} to which it is added. */
  static Overload takes(ParameterType... parameters) {
    return new Overload(List.of(parameters));
  }

  /** Begins an overload of operators, or of functions whose entries are elsewhere. */
  static Overload of(String name, ParameterType... parameters) {
    return takes(parameters).named(name);
  }

  /**
   * Returns an overload that fits any arguments exactly, and refuses the calls that pass a test.
   */
  static Overload refusal(String message, Predicate<Application> test) {
    return takes(ParameterType.EVERYTHING)
        .variadic()
        .when(test)
        .returns(call -> {
          throw Refusal.unsupported(message);
        });
  }

  /** Gives the overload these names, instead of all names of its entry. */
  Overload named(String... all) {
    names = List.of(all);
    return this;
  }

  /** Lets a call omit the last parameters. */
  Overload optional(int count) {
    signature =
        new Signature(
            signature.parameters(), signature.parameters().size() - count, signature.isVariadic());
    return this;
  }

  /** Lets a call repeat the last parameter. */
  Overload variadic() {
    signature = new Signature(signature.parameters(), signature.required(), true);
    return this;
  }

  /** Adds a condition that no parameter's type can express alone. */
  Overload when(Predicate<Application> test) {
    condition = test;
    return this;
  }

  /** Makes this overload of an aggregate work within one row, as {@code max(a, b)} does. */
  Overload scalar() {
    isScalar = true;
    return this;
  }

  /** Makes the lowering see each instant among the arguments as the session's local time. */
  Overload inLocalTime() {
    takesLocalTimes = true;
    return this;
  }

  Overload returns(SqlType type) {
    returns(call -> type);
    fixedResult = type;
    return this;
  }

  Overload returns(Typing rule) {
    typing = rule;
    fixedResult = null;
    return this;
  }

  /**
   * Defines the overload in SQL, which gives it its type. Takes a template for each number of
   * arguments.
   */
  Overload definedAs(String... templates) {
    return definedBy(call -> templates[call.size() - signature.required()]);
  }

  Overload definedBy(Definition code) {
    definition = code;
    return this;
  }

  /** Defines an aggregate by another. */
  Overload sameAs(String aggregate, String argument) {
    synonym = new Synonym(aggregate, argument);
    return this;
  }

  Overload loweredBy(Lowering code) {
    lowering = code;
    return this;
  }

  /** Has the Java function {@code lockstep_name} compute the result from converted arguments. */
  Overload inJava() {
    return loweredBy(call -> call.callOf(call.javaName(), call.converted()));
  }

  /** Attaches the overload to the entry of its function. */
  Overload in(SqlFunction entry) {
    function = entry;
    return this;
  }

  boolean takesLocalTimes() {
    return takesLocalTimes;
  }

  List<String> names() {
    return names;
  }

  boolean appliesTo(Application call) {
    return signature.takes(call.size()) && condition.test(call);
  }

  public Signature signature() {
    return signature;
  }

  public SqlType type(Application call) throws StatementException {
    return typing.of(call);
  }

  /** Returns the type of all results, or null if a rule or a definition gives it. */
  public @Nullable SqlType fixedResult() {
    return fixedResult;
  }

  /** Returns the template to inline, or null if the overload has a lowering of its own. */
  public @Nullable Template definition(Application call) throws StatementException, SQLException {
    return definition == null
        ? null
        : Template.of(HeldOperands.inDefinition(definition.of(call), call));
  }

  public @Nullable Synonym synonym() {
    return synonym;
  }

  public Operand lower(Call call) throws StatementException {
    return lowering.of(call);
  }

  /** Returns the entry of the function, or null for an operator. */
  public @Nullable SqlFunction function() {
    return function;
  }

  @Override
  public boolean isAggregate() {
    return function != null && function.kind() == SqlFunction.Kind.AGGREGATE && !isScalar;
  }

  @Override
  public boolean isVolatile() {
    return function != null && function.isVolatile();
  }
}
