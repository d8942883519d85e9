package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.Typed;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * An operator or a function with its arguments, as the choice and the type of an overload see it.
 *
 * @param name the function's name in lower case, or the {@linkplain Operators#nameOf operator's}
 * @param arguments the operands, of which lowering may know narrower bounds
 */
public record Application(
    String name,
    Expression syntax,
    List<Bound> operands,
    List<Bound> clauses,
    List<? extends Typed> arguments,
    Site site) {
  private static final Detail.Call NO_OPTIONS = new Detail.Call(false, false, false, false);

  public int size() {
    return operands.size();
  }

  public Typed argument(int index) {
    return arguments.get(index);
  }

  public SqlType type(int index) {
    return arguments.get(index).type();
  }

  public Bound operand(int index) {
    return operands.get(index);
  }

  public boolean has(Predicate<Typed> test) {
    return arguments.stream().anyMatch(test);
  }

  public Detail.Call options() {
    return syntax.detail() instanceof Detail.Call options ? options : NO_OPTIONS;
  }

  public List<Bound> sortKeys() {
    return clauses.stream().filter(clause -> clause.form() == Form.SORT_KEY).toList();
  }

  /** Returns the words and commas between the operands, such as {@code FROM FOR}. */
  String separators() {
    return String.join(
        " ",
        syntax.detail() instanceof Detail.Keywords keywords && size() > 0
            ? keywords.beforeOperands().subList(1, size())
            : Collections.nCopies(Math.max(0, size() - 1), ","));
  }

  void requireSeparators(String... permitted) throws StatementException {
    if (!List.of(permitted).contains(separators())) {
      throw malformed();
    }
  }

  /** Returns what the choice of a template needs to know about an operand. */
  Argument facts(int index) {
    Expression operand = operand(index).written().ungrouped();
    SqlFunction function = FunctionTable.find(name);
    return new Argument(
        Operands.isVolatile(operand)
            && !(function != null
                && function.onlyMeasuresAndCuts()
                && Operands.isRandomDigits(operand)),
        operand.form() == Form.STRING ? operand.name() : null,
        Operands.isNeverNegative(operand));
  }

  /** Returns the entry's template, which SQLite's mode uses too. */
  String template() {
    return function().templateFor(IntStream.range(0, size()).mapToObj(this::facts).toList());
  }

  /** Refuses to repeat a volatile operand that is not among the {@link HeldOperands}. */
  public void requireRepeatable(int index) throws StatementException {
    if (facts(index).isVolatile()) {
      throw Refusal.unsupported(
          "'"
              + name
              + "' would evaluate a volatile operand, such as random() or nextval(), several"
              + " times; store the operand in a column first, or pass it as a parameter");
    }
  }

  StatementException unsupported(String feature) {
    return Refusal.unsupported(name + "() with " + feature + " is not supported");
  }

  StatementException malformed() {
    return Refusal.of(
        SqlState.SYNTAX_ERROR,
        "syntax error in the arguments of "
            + name
            + "(); an example is "
            + function().examples().get(0));
  }

  StatementException wrongArgumentCount() {
    return Refusal.of(
        SqlState.UNDEFINED_FUNCTION, "wrong number of arguments to function " + name + "()");
  }

  private SqlFunction function() {
    return Objects.requireNonNull(FunctionTable.find(name));
  }
}
