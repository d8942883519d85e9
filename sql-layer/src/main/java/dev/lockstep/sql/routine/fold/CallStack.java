package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Mentions;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.RoutineRights;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.type.SqlType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The functions that are being folded into one another, outermost first.
 *
 * @param definers those of them that decide who {@code current_user} is
 * @param namespace that of the innermost body
 * @param reads collects what all of them read
 * @param caller who calls the innermost function
 * @param actor with whose rights the innermost body runs
 * @param rights collects what all of them need
 * @param entered collects all functions that are pushed
 * @param avoidsSubqueries whether values are copied to their uses, however long that gets
 */
record CallStack(
    FunctionFolding folding,
    List<Routine> routines,
    List<Routine> definers,
    Namespace namespace,
    ReadSet reads,
    Actor caller,
    Actor actor,
    BodyRights rights,
    List<Routine> entered,
    boolean avoidsSubqueries) {

  private static final int DEPTH_MAX = 32;

  static CallStack empty(FunctionFolding folding, Namespace namespace) {
    return new CallStack(
        folding,
        List.of(),
        List.of(),
        namespace,
        new ReadSet(folding.catalog()),
        Actor.CALLER,
        Actor.CALLER,
        new BodyRights(folding.catalog()),
        new ArrayList<>(),
        false);
  }

  /** Returns an empty stack for an expression of a table or index. */
  static CallStack ofDefinition(
      FunctionFolding folding, Namespace namespace, List<Routine> entered) {
    return new CallStack(
        folding,
        List.of(),
        List.of(),
        namespace,
        new ReadSet(folding.catalog()),
        Actor.CALLER,
        Actor.CALLER,
        new BodyRights(folding.catalog()),
        entered,
        true);
  }

  CallStack push(Routine routine) throws StatementException {
    return push(routine, null);
  }

  /** Pushes the function of a trigger, which is null for a call. */
  CallStack push(Routine routine, FunctionTrigger trigger) throws StatementException {
    if (routines.stream().anyMatch(each -> each.sql().equals(routine.sql()))) {
      throw Refusal.unsupported(
          "the recursive function %s cannot be part of a statement; call it alone"
              .formatted(routine.name()));
    } else if (routines.size() >= DEPTH_MAX) {
      throw Refusal.tooDeep();
    }
    entered.add(routine);
    RoutineRights known = new RoutineRights(catalog().namespace().schema());
    Actor calling = trigger == null ? actor : known.firing(trigger, actor);
    rights.add(known.toCall(routine, calling));
    return new CallStack(
        folding,
        append(routines, routine),
        routine.isSecurityDefiner() ? append(definers, routine) : definers,
        namespace.inside(routine, trigger),
        reads,
        calling,
        known.inside(routine, calling),
        rights,
        entered,
        avoidsSubqueries);
  }

  private static List<Routine> append(List<Routine> list, Routine last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }

  CallStack as(Actor other) {
    return new CallStack(
        folding,
        routines,
        definers,
        namespace,
        reads,
        caller,
        other,
        rights,
        entered,
        avoidsSubqueries);
  }

  /**
   * Returns the stack for what comes before the innermost body: the defaults of its parameters, or
   * the condition of its trigger. The caller evaluates those, as itself and with its rights.
   */
  CallStack beforeBody() {
    List<Routine> outer =
        routine().isSecurityDefiner() ? definers.subList(0, definers.size() - 1) : definers;
    return new CallStack(
        folding,
        routines,
        outer,
        namespace,
        reads,
        caller,
        caller,
        rights,
        entered,
        avoidsSubqueries);
  }

  Routine routine() {
    return routines.get(routines.size() - 1);
  }

  Catalog catalog() {
    return folding.catalog();
  }

  /** Folds the calls in a query of the innermost body, whose variables have been replaced. */
  String fold(String query, Map<String, SqlType> variables)
      throws StatementException, SQLException {
    String ofOwner = DefinerUser.writtenInto(query, definers, catalog());
    ParsedStatement statement =
        ParsedStatement.of(PathConstants.writtenInto(ofOwner, namespace), Dialect.EXTENDED);
    Mentions mentions = MentionBinder.of(statement, catalog());
    reads.add(mentions);
    rights.addQuery(statement, mentions, actor);
    return folding.fold(AggregateAnchors.addedTo(statement, catalog()), this, variables);
  }

  /** Like {@link #fold}, for an expression. */
  String foldValue(String expression, Map<String, SqlType> variables)
      throws StatementException, SQLException {
    return fold("SELECT (" + expression + ")", variables).substring("SELECT ".length());
  }
}
