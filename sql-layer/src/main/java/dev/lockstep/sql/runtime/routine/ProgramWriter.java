package dev.lockstep.sql.runtime.routine;

import java.util.List;

/**
 * Writes the text of a program. Each field ends with a space or a line break. A list begins with
 * its size, and a string with its length in UTF-16 units.
 */
final class ProgramWriter {

  static final String START = "PROGRAM ";

  /** Introduces the reactions before a statement, if it has any. */
  static final String FIRING = "FIRING ";

  /** Keeps a program with a definer out of the log until all members can read it. */
  static final String DEFINER_MARK = "/*format 7: current_user in SECURITY DEFINER*/";

  private final StringBuilder out = new StringBuilder(START);

  private ProgramWriter() {}

  static String write(RoutineProgram program) {
    ProgramWriter writer = new ProgramWriter();
    writer.fields(program.parameters(), program.columns(), program.routines().size());
    for (RoutineProgram.Routine routine : program.routines()) {
      writer.line("ROUTINE", routine.name(), routine.registers(), routine.code().size());
      routine.code().forEach(writer::instruction);
    }
    writer.line("END");
    return writer.out.substring(0, writer.out.length() - 1);
  }

  private void instruction(Op any) {
    int line = any.line();
    if (any instanceof Op.Run op) {
      line("RUN", line, op.sql(), op.expect(), op.into(), op.count());
    } else if (any instanceof Op.Open op) {
      line("OPEN", line, op.sql(), op.cursor(), op.count());
    } else if (any instanceof Op.Answer op) {
      line("ANSWER", line, op.sql());
    } else if (any instanceof Op.Charge op) {
      line("CHARGE", line, op.sql());
    } else if (any instanceof Op.Next op) {
      line("NEXT", line, op.cursor(), op.into(), op.exit());
    } else if (any instanceof Op.Load op) {
      load(op);
    } else if (any instanceof Op.Copy op) {
      line("COPY", line, op.from(), op.into());
    } else if (any instanceof Op.Jump op) {
      line("JUMP", line, op.target());
    } else if (any instanceof Op.JumpUnless op) {
      line("UNLESS", line, op.condition(), op.target());
    } else if (any instanceof Op.Call op) {
      line("CALL", line, op.routine(), op.arguments(), op.into(), op.cursor());
    } else if (any instanceof Op.Return op) {
      line("RETURN", line, op.values());
    } else if (any instanceof Op.Emit op) {
      line("EMIT", line, op.values());
    } else if (any instanceof Op.Raise op) {
      String name = op.notice() ? "NOTICE" : "RAISE";
      line(name, line, op.state(), op.message(), op.detail(), op.hint());
    } else if (any instanceof Op.Try op) {
      line("TRY", line, op.handlers(), op.error(), op.state(), op.message());
    } else if (any instanceof Op.EndTry) {
      line("ENDTRY", line);
    } else if (any instanceof Op.Reraise op) {
      line("RERAISE", line, op.error());
    } else if (any instanceof Op.CountCalls op) {
      line("COUNTCALLS", line, op.routines(), op.into());
    } else if (any instanceof Op.Defer op) {
      line("DEFER", line, op.trigger(), op.form(), op.byDefault(), op.values());
    } else if (any instanceof Op.SetDeferred op) {
      line("SETDEFERRED", line, op.trigger(), op.isDeferred());
    } else if (any instanceof Op.FireDeferred op) {
      line("FIREDEFERRED", line, op.receivers(), op.isFinal());
    } else if (any instanceof Op.ActAsOwner op) {
      line("OWNER", line, DEFINER_MARK, op.definer());
    } else {
      throw new IllegalArgumentException("no encoding for " + any);
    }
  }

  private void load(Op.Load op) {
    if (op.value() == null) {
      line("NULL", op.line(), op.into());
    } else {
      line(op.value() instanceof String ? "TEXT" : "INTEGER", op.line(), op.value(), op.into());
    }
  }

  private void line(String name, Object... fields) {
    out.setCharAt(out.length() - 1, '\n');
    out.append(name).append(' ');
    fields(fields);
  }

  private void fields(Object... fields) {
    for (Object field : fields) {
      if (field instanceof String text) {
        out.append(text.length()).append(' ').append(text).append(' ');
      } else if (field instanceof List<?> list) {
        fields(list.size());
        fields(list.toArray());
      } else if (field instanceof Op.Sql sql) {
        if (!sql.reactions().isEmpty()) {
          out.append(FIRING);
          fields(sql.reactions());
        }
        fields(sql.effect(), sql.text(), sql.arguments());
      } else if (field instanceof Op.Reaction each) {
        if (each.moment() != Op.Moment.AFTER_ROW) {
          fields(each.moment());
        }
        fields(each.table(), each.operation(), each.level(), each.routines(), each.cascadeUse());
      } else if (field instanceof Op.Receiver each) {
        fields(each.trigger(), each.form(), each.routine());
      } else if (field instanceof Op.Handler handler) {
        fields(handler.prefix(), handler.target());
      } else if (field instanceof RoutineProgram.Column column) {
        fields(column.label(), column.declaredType());
      } else {
        out.append(field).append(' ');
      }
    }
  }
}
