package dev.lockstep.cli.importer.csv;

/** Times of day; one that is complete stays as it is. */
final class TimeSpelling implements Spelling {
  @Override
  public String read(String text) {
    String read = TimeText.read(text);
    return read != null && read.startsWith(text) ? text : read;
  }
}
