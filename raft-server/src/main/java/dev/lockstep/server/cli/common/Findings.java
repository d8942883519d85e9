package dev.lockstep.server.cli.common;

import java.io.PrintWriter;

/** Prints the results of checks, one per line: verdict, subject and advice. */
public final class Findings {
  private final PrintWriter out;
  private int warnings;
  private int bad;

  public Findings(PrintWriter out) {
    this.out = out;
  }

  public void good(String subject, String text) {
    print("ok", subject, text, "");
  }

  public void warning(String subject, String text, String advice) {
    warnings++;
    print("warning", subject, text, advice);
  }

  public void bad(String subject, String text, String advice) {
    bad++;
    print("BAD", subject, text, advice);
  }

  private void print(String verdict, String subject, String text, String advice) {
    out.printf("%-8s %-12s %s%n", verdict, subject, text);
    if (!advice.isEmpty()) {
      out.printf("%-21s → %s%n", "", advice);
    }
  }

  public int bad() {
    return bad;
  }

  public int warnings() {
    return warnings;
  }

  public String summary() {
    return bad + " bad, " + warnings + (warnings == 1 ? " warning" : " warnings");
  }
}
