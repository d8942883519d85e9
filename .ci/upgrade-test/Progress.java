/** Prints what a test does, and ends its JVM with the outcome. */
final class Progress {
  private static final long START_NANOS = System.nanoTime();

  interface Test {
    void run() throws Exception;
  }

  private Progress() {}

  static void print(String line) {
    long seconds = (System.nanoTime() - START_NANOS) / 1_000_000_000;
    System.out.printf("%3d:%02d  %s%n", seconds / 60, seconds % 60, line);
  }

  static void runAndExit(String work, Test test) {
    try {
      test.run();
    } catch (Exception | AssertionError e) {
      e.printStackTrace(System.out);
      print("FAILED. The nodes' logs and data are in " + work);
      System.exit(1);
    }
    print("PASSED");
    System.exit(0);
  }
}
