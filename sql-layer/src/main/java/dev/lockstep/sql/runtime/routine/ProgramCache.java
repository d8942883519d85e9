package dev.lockstep.sql.runtime.routine;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The programs that this process has parsed recently, by their text. Thread-safe. */
final class ProgramCache {

  private static final int CHARACTERS_MAX = 2 << 20;

  private final Map<String, RoutineProgram> programs = new ConcurrentHashMap<>();
  private int characters;

  RoutineProgram get(String text) {
    RoutineProgram program = programs.get(text);
    if (program == null) {
      program = new ProgramReader(text).program();
      add(text, program);
    }
    return program;
  }

  private synchronized void add(String text, RoutineProgram program) {
    characters += text.length();
    if (characters > CHARACTERS_MAX) {
      programs.clear();
      characters = text.length();
    }
    programs.put(text, program);
  }
}
