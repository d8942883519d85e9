package dev.lockstep.sql.legacy.schema;

import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SearchPath;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.FormatGate;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.runtime.trigger.RowEvents;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineParser;
import dev.lockstep.sql.syntax.routine.RoutineText;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The view that stores a routine or a function trigger. As a part of the schema, it is replicated
 * and transactional, counts in the schema's version and digest, and is in every backup.
 *
 * @param definition the CREATE statement
 * @param comment that of COMMENT ON, or null
 * @param isEnabled whether a trigger fires, or whether every user may call a routine
 * @param hasOldPath whether a release up to 0.5.0 has stored the routine, which then lacks a mark
 */
public record RoutineView(
    String name,
    String definition,
    @Nullable String comment,
    boolean isEnabled,
    boolean hasOldPath) {
  public static final String ROUTINE_PREFIX = "lockstep_routine_";
  public static final String TRIGGER_PREFIX = InternalTables.TRIGGER_VIEW_PREFIX;

  private static final String MARK = FormatGate.mark("a stored routine");
  private static final String OVERLOAD_MARK = FormatGate.mark(5, "an overloaded routine");
  private static final String KIND_MARK =
      FormatGate.mark(FirstFormat.TRIGGER_KINDS, "this kind of trigger");
  private static final String EXECUTE_MARK =
      FormatGate.mark(FirstFormat.TRIGGER_KINDS, "EXECUTE in a trigger function");
  private static final String STEPS_MARK =
      FormatGate.mark(
          FirstFormat.STEPWISE_ROUTINES,
          "a routine with DDL, SET, LOCK, a cursor or the rows of an EXECUTE");
  private static final String RELATIVE_MARK =
      FormatGate.mark(FirstFormat.RELATIVE_PATHS, "$caller or $table in a search path");

  /** Says that a body searches only the path that PostgreSQL would. Every format may hold it. */
  private static final String PATH_MARK = ", /*standard path*/ ";

  private static final int TOKENS = 24;
  private static final Pattern TABLE_LENGTH = Pattern.compile(TRIGGER_PREFIX + "(\\d{1,9})_");

  public RoutineView(String name, String definition, @Nullable String comment, boolean isEnabled) {
    this(name, definition, comment, isEnabled, false);
  }

  public static String nameOf(String routine) {
    return ROUTINE_PREFIX + SqlNames.lower(routine);
  }

  /** Returns the name for a further routine of a name, such as {@code lockstep_routine_f(text)}. */
  public static String nameOfOverload(String routine, List<String> types) {
    return nameOf(routine + "(" + String.join(",", types) + ")");
  }

  /** The length keeps the trigger c of a_b apart from the trigger b_c of a. */
  public static String nameOf(String table, String trigger) {
    return SqlNames.lower(TRIGGER_PREFIX + table.length() + "_" + table + "_" + trigger);
  }

  public static RoutineView of(FunctionTrigger trigger, @Nullable String comment) {
    return new RoutineView(
        nameOf(trigger.table(), trigger.name()), trigger.sql(), comment, trigger.isEnabled());
  }

  /** Returns the view that stores a routine or a function trigger. Null stays null. */
  public static @Nullable RoutineView of(@Nullable SchemaObject object) {
    return object == null
        ? null
        : new RoutineView(
            object.stored().name(),
            object.definition(),
            object.comment(),
            object.isEnabled(),
            object.hasOldPath());
  }

  /** Reads a stored definition. Returns null if it is that of any other object. */
  public static @Nullable RoutineView parse(String sql) {
    if (!sql.startsWith("CREATE VIEW \"" + ROUTINE_PREFIX)
        && !sql.startsWith("CREATE VIEW \"" + TRIGGER_PREFIX)) {
      return null;
    }
    Words words = Words.of(sql);
    if (words.size() != TOKENS) {
      return null;
    }
    RoutineView view =
        new RoutineView(
            words.unquoted(2),
            words.unquoted(5),
            words.are(9, "NULL") ? null : words.unquoted(9),
            words.unquoted(13).equals("1"));
    String head = view.head();
    return sql.startsWith(head)
        ? view.withOldPath(!view.isTrigger() && !sql.startsWith(PATH_MARK, head.length()))
        : null;
  }

  /**
   * Returns the stored definition. Its last columns tell replicas, which do not parse the trigger,
   * whose changes they must queue.
   */
  public String sql() {
    boolean firesAfter =
        isTrigger() && isEnabled && !trigger().isFolded() && !trigger().isInsteadOf();
    return head()
        + (isTrigger() || hasOldPath ? ", " : PATH_MARK)
        + (isOverload() ? OVERLOAD_MARK + " " : "")
        + (isTrigger() && !trigger().kind().isPlain() ? KIND_MARK + " " : "")
        + (isTrigger() ? "" : markOfBody(routine()))
        + (!isTrigger() && SearchPath.isRelative(routine().searchPath()) ? RELATIVE_MARK + " " : "")
        + (firesAfter ? Words.string(reportedEvents(trigger())) : "NULL")
        + " AS after_events, "
        + (firesAfter ? Words.string(trigger().table()) : "NULL")
        + " AS after_table";
  }

  private static String reportedEvents(FunctionTrigger trigger) {
    return new TreeSet<>(trigger.events())
        + (trigger.kind().isForEachRow() ? "" : RowEvents.OF_STATEMENT)
        + (trigger.kind().isDeferrable() ? RowEvents.DEFERRABLE : "");
  }

  /** Keeps a routine out of the log while a member could not parse it. */
  private static String markOfBody(Routine routine) {
    if (routine.isTriggerFunction()
        && routine.body().flattened().stream().anyMatch(each -> each.execute() != null)) {
      return EXECUTE_MARK + " ";
    }
    return FormatFiveGrammar.accepts(routine) ? "" : STEPS_MARK + " ";
  }

  private String head() {
    return "CREATE VIEW %s AS SELECT %s %s AS definition, %s AS comment, %s AS enabled"
        .formatted(
            SqlNames.quoted(name),
            MARK,
            Words.string(definition),
            comment == null ? "NULL" : Words.string(comment),
            isEnabled ? 1 : 0);
  }

  public RoutineView withComment(@Nullable String text) {
    return new RoutineView(name, definition, text, isEnabled, hasOldPath);
  }

  public RoutineView withEnabled(boolean enabled) {
    return new RoutineView(name, definition, comment, enabled, hasOldPath);
  }

  public RoutineView withOldPath(boolean isOld) {
    return new RoutineView(name, definition, comment, isEnabled, isOld);
  }

  /** Returns the view of a routine whose definition says that it has this path, or none. */
  public RoutineView withPath(@Nullable List<String> path) {
    Routine routine = routine();
    String text =
        Objects.equals(path, routine.searchPath())
            ? definition
            : new RoutineText(routine.withSearchPath(path)).definition(routine.name());
    return new RoutineView(name, text, comment, isEnabled);
  }

  public boolean isTrigger() {
    return name.startsWith(TRIGGER_PREFIX);
  }

  /** Whether the routine was created beside another of its name. Older formats cannot find it. */
  public boolean isOverload() {
    return !isTrigger() && !name.equals(nameOf(routineName()));
  }

  /** Returns the lower-case name of a trigger's table, or null if the view's name lacks it. */
  @Nullable String tableName() {
    Matcher length = TABLE_LENGTH.matcher(name);
    int end = length.lookingAt() ? length.end() + Integer.parseInt(length.group(1)) : -1;
    return end < 0 || end > name.length() ? null : name.substring(length.end(), end);
  }

  /** Whether this view has a name that the routine could have got. */
  public boolean isNameFor(Routine routine) {
    String plain = nameOf(routine.name());
    return name.equals(plain) || (name.startsWith(plain + "(") && name.endsWith(")"));
  }

  /** Returns the routine's name in lower case. */
  public String routineName() {
    return name.endsWith(")")
        ? SqlNames.lower(routine().name())
        : name.substring(ROUTINE_PREFIX.length());
  }

  public Routine routine() {
    try {
      return RoutineParser.routine(definition);
    } catch (StatementException e) {
      throw new IllegalStateException("the view " + name + " is damaged; drop it", e);
    }
  }

  public FunctionTrigger trigger() {
    try {
      return RoutineParser.trigger(definition).withEnabled(isEnabled);
    } catch (StatementException e) {
      throw new IllegalStateException("the view " + name + " is damaged; drop it", e);
    }
  }
}
