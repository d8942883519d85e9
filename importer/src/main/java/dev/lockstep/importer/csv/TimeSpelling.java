package dev.lockstep.importer.csv;

/** Parses times of day. A time in the ISO form is passed on unchanged. */
final class TimeSpelling implements Spelling {
  @Override
  public String read(String text) {
    String read = TimeText.read(text);
    return read != null && read.startsWith(text) ? text : read;
  }
}
