package dev.lockstep.importer.dumpformat;

import dev.lockstep.sql.syntax.text.QualifiedText;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.function.UnaryOperator;

/** Writes the lines of a dump. Not thread-safe. */
public final class DumpWriter {
  static final String END_OF_BRANCH = "\\endif";
  static final String END_OF_ROWS = "\\.";

  private final Writer out;
  private final boolean isStandardMode;
  private final QualifiedText names;
  private final UnaryOperator<String> references;
  private Audience audience = Audience.BOTH;

  /**
   * Writes the head of a dump.
   *
   * @param references adapts each statement that PostgreSQL runs to the names which it has there
   */
  public DumpWriter(
      Writer out, DumpFrame frame, QualifiedText names, UnaryOperator<String> references)
      throws IOException {
    this.names = names;
    this.references = references;
    this.out = out;
    this.isStandardMode = frame.isStandardMode();
    line(frame.firstLine());
    line("-- Load it with: lockstep import FILE HOST:PORT/DATABASE");
    if (isStandardMode) {
      line("--            or: psql -v ON_ERROR_STOP=1 -f FILE DATABASE");
      line("");
      line("\\set " + Audience.POSTGRESQL.variable() + " on");
      line("\\set " + Audience.LOCKSTEP.variable() + " off");
    }
  }

  /** Writes a statement, which is given with stored names and without its semicolon. */
  public void statement(Audience runners, String sql) throws IOException {
    String qualified = names.of(sql);
    storedStatement(
        runners, runners == Audience.LOCKSTEP ? qualified : references.apply(qualified));
  }

  /** Writes a statement that must keep its stored names, because a virtual table reads them. */
  public void storedStatement(Audience runners, String sql) throws IOException {
    if (isStandardMode) {
      turnTo(runners);
      line(PsqlText.of(sql) + ";");
    } else if (runners != Audience.POSTGRESQL) {
      line(sql + ";");
    }
  }

  /** Writes an empty line, which separates objects. */
  public void gap() throws IOException {
    turnTo(Audience.BOTH);
    line("");
  }

  /** Begins the rows of a table. The names have their quotes. */
  public void beginRows(Audience runners, String table, List<String> columns) throws IOException {
    statement(runners, "COPY " + table + " (" + String.join(", ", columns) + ") FROM stdin");
  }

  /** Writes a row whose fields {@link CopyColumn} has encoded. */
  public void row(List<String> fields) throws IOException {
    line(audience.rowPrefix() + String.join("\t", fields));
  }

  public void endRows() throws IOException {
    line(audience.rowPrefix() + END_OF_ROWS);
  }

  /** Writes the line without which a dump counts as cut off. */
  public void finish() throws IOException {
    gap();
    line(DumpFrame.LAST_LINE);
    out.flush();
  }

  private void turnTo(Audience next) throws IOException {
    if (next != audience) {
      if (audience != Audience.BOTH) {
        line(END_OF_BRANCH);
      }
      if (next != Audience.BOTH) {
        line(next.condition());
      }
      audience = next;
    }
  }

  private void line(String text) throws IOException {
    out.write(text);
    out.write('\n');
  }
}
