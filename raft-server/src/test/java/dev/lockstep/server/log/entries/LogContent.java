package dev.lockstep.server.log.entries;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What a log holds, as a value: the model that a real one is compared with. */
record LogContent(long first, List<Entry> entries) {
  static LogContent of(EntryLog log) throws IOException {
    List<Entry> entries = new ArrayList<>();
    for (long index = log.firstIndex(); index <= log.lastIndex(); index++) {
      entries.add(log.read(index));
    }
    return new LogContent(log.firstIndex(), entries);
  }

  long next() {
    return first + entries.size();
  }

  LogContent with(List<Entry> more) {
    return new LogContent(first, Stream.concat(entries.stream(), more.stream()).toList());
  }

  LogContent between(long from, long to) {
    return new LogContent(
        from,
        entries.stream().filter(entry -> entry.index() >= from && entry.index() <= to).toList());
  }

  List<Long> configurations() {
    return entries.stream()
        .filter(entry -> entry.type() == Entry.Type.CONFIGURATION)
        .map(Entry::index)
        .toList();
  }
}
