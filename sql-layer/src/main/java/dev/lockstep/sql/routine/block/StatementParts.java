package dev.lockstep.sql.routine.block;

import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.PlStatement.Target;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a statement of a block does and mentions, including the statements inside it. */
final class StatementParts {
  private static final Set<String> OF_PROGRAMS =
      Set.of(
          "SELECT", "WITH", "VALUES", "TABLE", "(", "INSERT", "UPDATE", "DELETE", "MERGE", "CALL");

  private StatementParts() {}

  /** Whether a program can run SQL that begins with this keyword. */
  static boolean isOfPrograms(String keyword) {
    return OF_PROGRAMS.contains(keyword);
  }

  /** Whether it has DDL, EXECUTE, or other SQL that no program can run. */
  static boolean defines(PlStatement statement) {
    return statement.flattened().stream()
        .anyMatch(each -> each instanceof PlStatement.Sql sql && !isOfPrograms(sql.keyword()));
  }

  /** Whether a program can run it, after which the block continues with the next statement. */
  static boolean isSelfContained(PlStatement statement) {
    return !defines(statement) && jumpsOutOf(statement).isEmpty();
  }

  private static List<PlStatement> jumpsOutOf(PlStatement statement) {
    if (statement instanceof PlStatement.Exit
        || statement instanceof PlStatement.Return
        || statement instanceof PlStatement.Reraise) {
      return List.of(statement);
    }
    return statement.children().stream()
        .flatMap(child -> jumpsOutOf(child).stream())
        .filter(jump -> !endsAt(jump, statement))
        .toList();
  }

  /** Whether EXIT, CONTINUE or a bare RAISE belongs to an enclosing loop or block. */
  static boolean endsAt(PlStatement jump, PlStatement enclosing) {
    if (jump instanceof PlStatement.Exit exit && enclosing instanceof PlStatement.Loop loop) {
      return exit.label() == null || exit.label().equals(loop.label());
    } else if (!(enclosing instanceof PlStatement.Block block)) {
      return false;
    } else if (jump instanceof PlStatement.Exit exit) {
      return exit.label() != null && exit.label().equals(block.label());
    } else {
      return jump instanceof PlStatement.Reraise && !block.handlers().isEmpty();
    }
  }

  static boolean fails(PlStatement statement) {
    return statement instanceof PlStatement.Raise raise
        && raise.level() == PlStatement.Level.EXCEPTION;
  }

  /** Whether a program can run the statements, and is sure to end with an error. */
  static boolean alwaysFail(List<PlStatement> statements) {
    return statements.stream().allMatch(StatementParts::isSelfContained)
        && statements.stream().anyMatch(StatementParts::fails);
  }

  static PlStatement.If asIf(PlStatement.Case choice) {
    List<PlStatement.Branch> branches = new ArrayList<>();
    for (PlStatement.Branch each : choice.branches()) {
      String test = "(" + choice.subject() + ") IN (" + each.condition() + ")";
      branches.add(
          choice.subject() == null ? each : new PlStatement.Branch(each.line(), test, each.body()));
    }
    PlStatement notFound =
        new PlStatement.Raise(
            choice.line(),
            PlStatement.Level.EXCEPTION,
            "20000",
            "case not found",
            null,
            List.of(),
            Map.of());
    return new PlStatement.If(
        choice.line(), branches, Objects.requireNonNullElse(choice.otherwise(), List.of(notFound)));
  }

  /** Returns the sequences of statements directly inside a statement. */
  static List<List<PlStatement>> branches(PlStatement statement) {
    List<List<PlStatement>> all = new ArrayList<>();
    if (statement instanceof PlStatement.Case choice) {
      return branches(asIf(choice));
    } else if (statement instanceof PlStatement.If choice) {
      choice.branches().forEach(branch -> all.add(branch.body()));
      all.add(choice.otherwise());
    } else if (statement instanceof PlStatement.Block block) {
      all.add(block.body());
      block.handlers().forEach(handler -> all.add(handler.body()));
    } else if (statement instanceof PlStatement.Loop loop) {
      all.add(loop.body());
    }
    return all;
  }

  /** Returns what the statement itself assigns to. */
  static List<Target> ownTargets(PlStatement statement) {
    if (statement instanceof PlStatement.Assign assign) {
      return List.of(assign.target());
    } else if (statement instanceof PlStatement.Sql sql) {
      // A procedure may assign to any of its arguments.
      return sql.keyword().equals("CALL")
          ? namesIn(sql.sql()).stream().map(name -> new Target(List.of(name), null)).toList()
          : sql.into();
    } else if (statement instanceof PlStatement.ForQuery loop) {
      return loop.targets();
    } else if (statement instanceof PlStatement.ForEach loop) {
      return List.of(loop.target());
    } else if (statement instanceof PlStatement.GetDiagnostics diagnostics) {
      return diagnostics.items().stream().map(PlStatement.Diagnostic::target).toList();
    }
    return List.of();
  }

  /** Returns the lower-case names in the statement's own SQL and expressions. */
  static Set<String> ownNames(PlStatement statement) {
    Set<String> names = new HashSet<>();
    Stream.concat(ownTexts(statement), ownTargets(statement).stream().map(Target::subscript))
        .filter(Objects::nonNull)
        .forEach(text -> names.addAll(namesIn(text)));
    return names;
  }

  static Set<String> namesIn(String sql) {
    Words words = new Words(sql, ClientTokens.of(sql));
    return IntStream.range(0, words.size())
        .filter(i -> !words.is(i, SqlToken.Type.STRING))
        .mapToObj(i -> SqlNames.lower(words.unquoted(i)))
        .collect(Collectors.toSet());
  }

  private static Stream<String> ownTexts(PlStatement statement) {
    if (statement instanceof PlStatement.Block block) {
      return block.declarations().stream()
          .map(each ->
              each instanceof PlStatement.Variable variable
                  ? variable.initial()
                  : ((PlStatement.Alias) each).target());
    } else if (statement instanceof PlStatement.Assign assign) {
      return Stream.of(assign.value());
    } else if (statement instanceof PlStatement.If choice) {
      return choice.branches().stream().map(PlStatement.Branch::condition);
    } else if (statement instanceof PlStatement.Case choice) {
      return Stream.concat(
          Stream.of(choice.subject()),
          choice.branches().stream().map(PlStatement.Branch::condition));
    } else if (statement instanceof PlStatement.While loop) {
      return Stream.of(loop.condition());
    } else if (statement instanceof PlStatement.ForRange loop) {
      return Stream.of(loop.from(), loop.to(), loop.step());
    } else if (statement instanceof PlStatement.ForQuery loop) {
      return Stream.of(loop.query());
    } else if (statement instanceof PlStatement.ForEach loop) {
      return Stream.of(loop.array());
    } else if (statement instanceof PlStatement.Exit exit) {
      return Stream.of(exit.condition());
    } else if (statement instanceof PlStatement.Raise raise) {
      return Stream.concat(raise.arguments().stream(), raise.options().values().stream());
    } else if (statement instanceof PlStatement.Assert check) {
      return Stream.of(check.condition(), check.message());
    } else if (statement instanceof PlStatement.Perform perform) {
      return Stream.of(perform.query());
    }
    return statement instanceof PlStatement.Sql sql ? Stream.of(sql.sql()) : Stream.empty();
  }
}
