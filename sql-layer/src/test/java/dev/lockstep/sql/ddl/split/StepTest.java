package dev.lockstep.sql.ddl.split;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Definition.ObjectKind;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class StepTest {

  static List<Step> steps() {
    return List.of(
        Step.Drop.of(ObjectKind.INDEX, "a`b"),
        new Step.Drop(ObjectKind.TABLE, true, "main", "T", "main.\"T\""),
        new Step.DropStored(new StoredDefinition("view", "v", "v", "")),
        new Step.DropColumn("t", "if", false, false),
        new Step.DropColumn("only", "c", true, true),
        new Step.DropConstraint("t", "t_pkey"),
        new Step.RenameConstraint("t", "a", "b"),
        new Step.RenameIndex("a", "b"),
        new Step.Truncate("t"));
  }

  @ParameterizedTest
  @MethodSource("steps")
  void stepHasTheTreeThatTheParserFindsInItsText(Step step) throws Exception {
    ParsedStatement built = step.statement();

    assertThat(built).isEqualTo(ParsedStatement.of(built.sql(), Dialect.EXTENDED));
  }
}
