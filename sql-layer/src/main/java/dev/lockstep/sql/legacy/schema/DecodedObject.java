package dev.lockstep.sql.legacy.schema;

import dev.lockstep.sql.catalog.CatalogRow;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.CollationView;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.Lazy;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SequenceLimits;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.stored.TemporaryObjects;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An object with the properties that the stored catalog records. The others are decoded from its
 * row of SQLite's schema, each at most once.
 */
final class DecodedObject implements SchemaObject {
  private final StoredDefinition stored;
  private final CatalogRow row;

  /** The text that the table of written texts has for the stored form, or null. */
  private final @Nullable String keptText;

  /** Null unless the object is a routine or a function trigger. */
  private final @Nullable RoutineView routineView;

  private final ObjectId id;
  private final Kind kind;
  private final @Nullable ObjectId owner;

  private final Supplier<String> name = Lazy.of(this::decodeName);
  private final Supplier<@Nullable ParsedStatement> parsedStored = Lazy.soft(this::parseStored);
  private final Supplier<@Nullable ParsedStatement> parsedWritten = Lazy.soft(this::parseWritten);
  private final Supplier<List<CatalogTable.Column>> columns = Lazy.of(this::decodeColumns);
  private final Supplier<List<ForeignKey>> foreignKeys = Lazy.of(this::decodeForeignKeys);
  private final Supplier<Map<String, List<String>>> sequences = Lazy.of(this::decodeSequences);
  private final Supplier<Set<String>> constraintNames = Lazy.of(this::decodeConstraintNames);
  private final Supplier<@Nullable String> counterColumn = Lazy.of(this::decodeCounterColumn);
  private final Supplier<Long> start = Lazy.of(() -> SequenceNotes.startIn(stored().sql()));
  private final Supplier<Set<String>> usedNames = Lazy.of(() -> UsedNames.of(this));
  private final Supplier<Routine> routine;
  private final Supplier<FunctionTrigger> functionTrigger;

  DecodedObject(
      StoredDefinition stored, CatalogRow row, @Nullable String keptText, boolean isShadow) {
    this.row = row;
    this.stored = stored;
    this.keptText = keptText;
    this.routineView = RoutineView.parse(stored.sql());
    this.id = ObjectId.of(stored);
    this.kind = isShadow ? Kind.SHADOW_TABLE : row.kind() != null ? row.kind() : decodeKind();
    this.owner = row.owner() != null ? row.owner() : decodeOwner();
    this.routine = Lazy.of(() -> routineView().routine());
    this.functionTrigger = Lazy.of(() -> routineView().trigger());
  }

  private RoutineView routineView() {
    return Objects.requireNonNull(routineView, "neither a routine nor a function trigger");
  }

  static boolean isVirtualTable(StoredDefinition stored) {
    return stored.sql().regionMatches(true, 0, "CREATE VIRTUAL", 0, "CREATE VIRTUAL".length());
  }

  static boolean isInternal(StoredDefinition stored) {
    return stored.name().startsWith("sqlite_");
  }

  /** Whether the object would be the same if it were decoded from these. */
  boolean isMadeOf(
      StoredDefinition other, CatalogRow otherRow, @Nullable String text, boolean isShadow) {
    return stored.equals(other)
        && row.equals(otherRow)
        && (hasOwnText() || Objects.equals(keptText, text))
        && isShadow == (kind == Kind.SHADOW_TABLE);
  }

  private Kind decodeKind() {
    if (isInternal(stored)) {
      return Kind.INTERNAL;
    }
    return switch (stored.type()) {
      case "table" ->
          isVirtualTable(stored)
              ? Kind.VIRTUAL_TABLE
              : SequenceUpdate.isSequence(stored.sql()) ? Kind.SEQUENCE : Kind.TABLE;
      case "index" ->
          GeneratedNames.isCompanionIndex(stored.name()) ? Kind.COMPANION_INDEX : Kind.INDEX;
      case "trigger" ->
          stored.name().startsWith(SequenceUpdate.LIMIT_PREFIX)
              ? Kind.LIMIT_TRIGGER
              : Routines.isDerivedTrigger(stored.name()) ? Kind.DERIVED_TRIGGER : Kind.TRIGGER;
      default -> kindOfView();
    };
  }

  private Kind kindOfView() {
    if (routineView != null) {
      return routineView.isTrigger() ? Kind.FUNCTION_TRIGGER : Kind.ROUTINE;
    } else if (TypeView.isView(stored.sql())) {
      return Kind.TYPE;
    } else if (CollationView.of(stored) != null) {
      return Kind.COLLATION;
    } else if (stored.name().equals(SchemaNameView.NAME)) {
      return Kind.SCHEMA_NAME;
    } else if (SchemaView.schemaIn(stored) != null) {
      return Kind.SCHEMA;
    } else if (TemporaryObjects.isMarker(stored.name())) {
      return Kind.TEMPORARY_MARKER;
    }
    return Feed.isView(stored.sql()) ? Kind.FEED : Kind.VIEW;
  }

  private @Nullable ObjectId decodeOwner() {
    String table =
        switch (stored.type()) {
          case "index", "trigger" -> stored.table();
          default -> kind == Kind.FUNCTION_TRIGGER ? routineView().tableName() : null;
        };
    return table == null ? null : ObjectId.ofRelation(table);
  }

  @Override
  public ObjectId id() {
    return id;
  }

  @Override
  public CatalogRow row() {
    return row;
  }

  @Override
  public Kind kind() {
    return kind;
  }

  @Override
  public String name() {
    return name.get();
  }

  private String decodeName() {
    return switch (kind) {
      case ROUTINE -> routineView().routineName();
      case FUNCTION_TRIGGER -> functionTrigger().name();
      case TYPE -> stored.name().substring(TypeView.PREFIX.length());
      case SCHEMA -> stored.name().substring(SchemaView.PREFIX.length());
      case COLLATION -> CollationView.of(stored).name();
      case SCHEMA_NAME -> SchemaNameView.nameIn(stored.sql());
      case TEMPORARY_MARKER -> TemporaryObjects.markedBy(stored.name());
      default -> stored.name();
    };
  }

  @Override
  public String specificName() {
    return routineView().isOverload()
        ? stored.name().substring(RoutineView.ROUTINE_PREFIX.length())
        : routine().name();
  }

  @Override
  public @Nullable ObjectId owner() {
    return owner;
  }

  @Override
  public @Nullable String writtenText() {
    if (row.definition() != null) {
      return row.definition();
    }
    return switch (kind) {
      case ROUTINE, FUNCTION_TRIGGER -> routineView().definition();
      case COLLATION -> CollationView.of(stored).definition();
      case TYPE -> TypeView.definitionIn(stored.sql());
      default -> keptText;
    };
  }

  @Override
  public @Nullable String comment() {
    return routineView != null ? routineView.comment() : comment(null);
  }

  @Override
  public @Nullable String comment(@Nullable String column) {
    return switch (kind) {
      case TABLE -> CommentNotes.inTable(stored.sql(), column);
      case VIEW -> CommentNotes.inView(stored.sql(), column);
      default -> null;
    };
  }

  @Override
  public List<CatalogTable.Column> columns() {
    return columns.get();
  }

  private List<CatalogTable.Column> decodeColumns() {
    TableModel table = table();
    return table == null ? List.of() : StoredTables.columnsOf(table);
  }

  @Override
  public List<ForeignKey> foreignKeys() {
    return foreignKeys.get();
  }

  private List<ForeignKey> decodeForeignKeys() {
    if (kind != Kind.TABLE || !mentions("references")) {
      return List.of();
    }
    return StoredTables.foreignKeysOf(table());
  }

  @Override
  public Set<String> constraintNames() {
    return constraintNames.get();
  }

  private Set<String> decodeConstraintNames() {
    TableModel table = mentions("constraint") ? table() : null;
    return table == null
        ? Set.of()
        : table.clauses().stream()
            .map(TableModel.Clause::name)
            .filter(Objects::nonNull)
            .map(SqlNames::lower)
            .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public Map<String, List<String>> sequencesByColumn() {
    return sequences.get();
  }

  private Map<String, List<String>> decodeSequences() {
    TableModel table = SequenceNotes.ownedIn(stored.sql()).isEmpty() ? null : table();
    return table == null ? Map.of() : SequenceNotes.ownedByColumns(table);
  }

  @Override
  public @Nullable String counterColumn() {
    return counterColumn.get();
  }

  private @Nullable String decodeCounterColumn() {
    TableModel table = mentions("autoincrement") ? table() : null;
    return table != null && table.hasAutoincrement() ? table.rowidAlias() : null;
  }

  /** Saves parsing a table that cannot have a clause. */
  private boolean mentions(String keyword) {
    return SqlNames.lower(stored.sql()).contains(keyword);
  }

  @Override
  public long start() {
    return start.get();
  }

  @Override
  public SequenceLimits limits() {
    return SequenceNotes.limitsIn(stored.sql());
  }

  @Override
  public Set<String> usedNames() {
    return usedNames.get();
  }

  @Override
  public StoredDefinition stored() {
    return stored;
  }

  @Override
  public @Nullable ParsedStatement parsedStored() {
    return parsedStored.get();
  }

  private @Nullable ParsedStatement parseStored() {
    return parse(stored.sql(), Dialect.SQLITE);
  }

  @Override
  public @Nullable ParsedStatement parsedWritten() {
    return parsedWritten.get();
  }

  private @Nullable ParsedStatement parseWritten() {
    String text = routineView == null ? writtenText() : null;
    return text == null ? null : parse(text, Dialect.EXTENDED);
  }

  private static @Nullable ParsedStatement parse(String sql, Dialect dialect) {
    try {
      ParsedStatement parsed = ParsedStatement.of(sql, dialect);
      return parsed.tree() instanceof Definition ? parsed : null;
    } catch (StatementException tooDeepOrForeign) {
      return null;
    }
  }

  @Override
  public Routine routine() {
    return routine.get();
  }

  @Override
  public boolean hasOldPath() {
    return routineView != null && routineView.hasOldPath();
  }

  @Override
  public FunctionTrigger functionTrigger() {
    return functionTrigger.get();
  }

  @Override
  public boolean isEnabled() {
    return routineView == null || routineView.isEnabled();
  }

  @Override
  public String toString() {
    return stored.label();
  }
}
