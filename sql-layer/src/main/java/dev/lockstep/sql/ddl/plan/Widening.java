package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.regex.Pattern;

/** Recognises a change of type after which every old value is valid, and stored as before. */
public final class Widening {
  private static final Pattern PLAIN_TEXT =
      Pattern.compile("(?i)TEXT|VARCHAR|CHARACTER\\s+VARYING");

  private Widening() {}

  /** Whether the action widens a text, which changes the meaning of no expression. */
  public static boolean isOfText(
      TableModel table, Definition.Column column, Alteration.SetType set) {
    return PLAIN_TEXT.matcher(set.type().name()).matches() && is(table, column, set);
  }

  static boolean is(TableModel table, Definition.Column column, Alteration.SetType set) {
    boolean has64Bits = table.isStrict() || column.name().equals(table.rowidAlias());
    ColumnType to = ColumnType.ofColumn(set.type().text(), has64Bits);
    return set.constraints().isEmpty()
        && table.orderOf(column.name()) == null
        && table.clause(Kind.GENERATED, column.name()) == null
        && (set.using() == null
            || onlyCasts(set.using().ungrouped(), column.name(), ColumnType.of(set.type().text())))
        && widens(ColumnType.ofColumn(column.type().text(), has64Bits), to);
  }

  /** Tools write {@code USING column::type} for every change of type. */
  private static boolean onlyCasts(Expression using, String column, ColumnType type) {
    return switch (using.form()) {
      case COLUMN -> SqlNames.same(column, using.name());
      case CAST, POSTFIX_CAST ->
          ColumnType.of(using.name()).equals(type.narrowed())
              && onlyCasts(using.operand(0).ungrouped(), column, type);
      default -> false;
    };
  }

  private static boolean widens(ColumnType from, ColumnType to) {
    boolean hasRoom =
        to.size() == ColumnType.UNLIMITED
            || (from.size() != ColumnType.UNLIMITED && to.size() >= from.size());
    return from.kind() == to.kind()
        && switch (to.kind()) {
          case INTEGER -> hasRoom;
          case TEXT ->
              hasRoom
                  && from.variant() == ColumnType.Variant.PLAIN
                  && to.variant() == from.variant();
          case DECIMAL ->
              hasRoom
                  && (to.scale() == from.scale()
                      || ((from.hasWholeUnits() || to.isWide())
                          && to.narrowed().equals(ColumnType.NUMERIC)));
          case TIME, TIMESTAMP -> to.scale() >= from.scale();
          case ANY -> false;
          default -> from.equals(to);
        };
  }
}
