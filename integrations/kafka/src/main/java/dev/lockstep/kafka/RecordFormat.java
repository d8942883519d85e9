package dev.lockstep.kafka;

/** The version of the records' schemas. A connector keeps the one with which it began. */
enum RecordFormat {
  /** All integers are int64, and all timestamps are strings. */
  V1,
  /** The types and defaults that Debezium's consumers expect. */
  V2;

  static RecordFormat of(int number) {
    return values()[number - 1];
  }

  int number() {
    return ordinal() + 1;
  }
}
