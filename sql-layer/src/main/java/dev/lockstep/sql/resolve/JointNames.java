package dev.lockstep.sql.resolve;

import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.RoutineText;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;

/**
 * Keeps the {@linkplain Routines#isJoint joint names} of overloads out of definitions. A definition
 * stays with the routine that it has chosen, so its text needs that routine's stored name.
 */
public final class JointNames {
  /** Tells the specific names of the functions that a definition calls. */
  public interface Binding {
    List<String> calledBy(String definition) throws StatementException, SQLException;
  }

  private JointNames() {}

  public static boolean areIn(String sql) {
    return first(words(sql)) >= 0;
  }

  /** Gives each call the schema with which the definition still calls the same functions. */
  public static String bound(String definition, Binding binding)
      throws StatementException, SQLException {
    List<String> chosen = binding.calledBy(definition);
    Words words = words(definition);
    for (int at = first(words); at >= 0; at = first(words)) {
      words = words(boundAt(words, at, chosen, binding));
    }
    return words.sql();
  }

  private static String boundAt(Words words, int at, List<String> chosen, Binding binding)
      throws StatementException, SQLException {
    for (String stored :
        chosen.isEmpty() ? List.<String>of() : Routines.partsOf(words.unquoted(at))) {
      String text = words.replace(new Words.Range(at, at + 1), RoutineText.name(stored));
      try {
        if (binding.calledBy(text).equals(chosen)) {
          return text;
        }
      } catch (StatementException unsuitable) {
        if (unsuitable.isGivenUp()) {
          throw unsuitable;
        }
      }
    }
    throw refusal(words.unquoted(at));
  }

  /** Refuses an expression that is stored without being bound. */
  static void refuseIn(String expression) throws StatementException {
    Words words = words(expression);
    if (first(words) >= 0) {
      throw refusal(words.unquoted(first(words)));
    }
  }

  private static StatementException refusal(String joint) {
    return Refusal.unsupported(
        "several schemas of the search path have a function %s; write its schema here"
            .formatted(QualifiedName.localPart(joint)));
  }

  private static Words words(String sql) {
    return new Words(sql, ClientTokens.of(sql));
  }

  private static int first(Words words) {
    for (int i = 0; i < words.size(); i++) {
      if (words.isSymbol(i + 1, '(') && Routines.isJoint(words.unquoted(i))) {
        return i;
      }
    }
    return -1;
  }
}
