package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.SqlType;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes the SQL that depends on an enum's labels, and renews it in stored definitions after ALTER
 * TYPE. A label's rank is its position. Only companion indexes store ranks, so a new label changes
 * no row.
 */
public final class EnumSql {
  private static final String RANK = "rank of ";
  private static final String LABEL = "label of ";

  private EnumSql() {}

  public static String rankOf(String label, EnumType type) {
    return "CASE " + label + " " + branches(RANK, type) + " END";
  }

  /** Returns the key of a label. Queries and companion indexes must spell it alike. */
  public static String sortKey(String label, EnumType type) {
    return TypeMarker.around(rankOf(label, type), SqlType.INTEGER);
  }

  /** Whether a stored definition computes the ranks of any enum. */
  public static boolean hasRanks(String stored) {
    return stored.contains("WHEN NULL THEN '" + RANK);
  }

  public static String labelOf(String rank, EnumType type) {
    return "CASE " + rank + " " + branches(LABEL, type) + " END";
  }

  /** The first branch is never taken. It lets {@link #renewed} find the others. */
  private static String branches(String result, EnumType type) {
    String branch = result.equals(RANK) ? " WHEN %1$s THEN %2$s" : " WHEN %2$s THEN %1$s";
    return IntStream.range(0, type.labels().size())
        .mapToObj(rank -> branch.formatted(Words.string(type.labels().get(rank)), rank))
        .collect(
            Collectors.joining(
                "", "WHEN NULL THEN " + Words.string(result + type.storedName()), ""));
  }

  /** Whether a stored definition has a column, conversion or ordering of the enum. */
  public static boolean mentions(String stored, EnumType type) {
    return !renewed(stored, type, new EnumType(type.name() + "_", List.of())).equals(stored);
  }

  /** Returns a stored definition with the name and the labels that an enum has now. */
  public static String renewed(String stored, EnumType old, EnumType now) {
    Words words = Words.of(stored.contains("_ENUM_") ? stored : "");
    EditedText edited = new EditedText(stored);
    for (int i = 0; i < words.size(); i++) {
      SqlToken token = words.tokens().get(i);
      String text = words.unquoted(i);
      if (StoredTypeName.isStored(text)) {
        edited.replace(
            new Span(token.start(), token.end()),
            words.text(i, i + 1).replace(text, renewedName(text, old, now)));
      } else if (words.are(i, "WHEN", "NULL", "THEN")) {
        for (String result : List.of(RANK, LABEL)) {
          if (words.is(i + 3, SqlToken.Type.STRING)
              && words.unquoted(i + 3).equals(result + old.storedName())) {
            edited.replace(branchesAt(i, words), branches(result, now));
          }
        }
      }
    }
    return edited.current();
  }

  /** Finds the branches by their tokens, since Calcite may have written them again. */
  private static Span branchesAt(int first, Words words) {
    int end = first;
    while (words.are(end, "WHEN")) {
      end += 4;
    }
    return new Span(words.tokens().get(first).start(), words.tokens().get(end - 1).end());
  }

  private static String renewedName(String specification, EnumType old, EnumType now) {
    ColumnType type = ColumnType.of(specification);
    ColumnType renewed =
        EnumType.replaceIn(
            type,
            found ->
                found.name().equals(old.name())
                    ? new EnumType(now.name(), found.labels() == null ? null : now.labels())
                    : found);
    return renewed.equals(type) ? specification : renewed.custom().specification();
  }
}
