package dev.lockstep.sql.runtime.inverted;

import dev.lockstep.sql.runtime.compute.ArrayOrder;
import dev.lockstep.sql.runtime.value.ArrayText;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Json;

/**
 * How a key of an index makes terms of its values, like one of PostgreSQL's operator classes.
 *
 * @param name as the index stores it
 */
public record TermKind(String name) {
  /** The values and the outermost keys of a document. */
  public static final TermKind JSONB = new TermKind("jsonb");

  /** Only the values of a document. */
  public static final TermKind JSONB_PATHS = new TermKind("jsonb paths");

  public static final TermKind TRIGRAMS = new TermKind("trigrams");

  private static final String ARRAY = "array of ";

  /** Takes the type of the elements, as the functions on arrays name it. */
  public static TermKind ofArray(String element) {
    return new TermKind(ARRAY + element);
  }

  private boolean isArray() {
    return name.startsWith(ARRAY);
  }

  private ArrayType arrayType() {
    return ArrayType.of(ColumnType.of(name.substring(ARRAY.length())));
  }

  /** Whether a key of this kind has the terms that a search of the other kind looks for. */
  public boolean serves(TermKind search) {
    if (equals(search) || (equals(JSONB) && search.equals(JSONB_PATHS))) {
      return true;
    } else if (!isArray() || !search.isArray()) {
      return false;
    }
    ColumnType.Kind own = arrayType().element().kind();
    return own == search.arrayType().element().kind()
        && (own == ColumnType.Kind.TEXT || own == ColumnType.Kind.INTEGER);
  }

  /** Adds the terms of a stored value that is not NULL. */
  void addStored(Object value, Terms terms) throws InvalidValueException {
    String text = textOf(value, terms);
    if (equals(TRIGRAMS)) {
      Trigrams.ofText(text, terms);
    } else if (isArray()) {
      addElements(text, terms);
    } else {
      Object document = Json.parse(text);
      DocumentTerms.ofValues(document, terms);
      if (equals(JSONB)) {
        DocumentTerms.ofKeys(document, terms);
      }
    }
  }

  /** Adds the terms that an operator looks for, given its other operand. */
  void addWanted(SearchOperator operator, Object value, Terms terms) throws InvalidValueException {
    String text = textOf(value, terms);
    if (equals(TRIGRAMS)) {
      Trigrams.ofGlob(text, terms);
    } else if (isArray()) {
      addElements(text, terms);
    } else if (operator == SearchOperator.CONTAINS) {
      DocumentTerms.ofValues(Json.parse(text), terms);
    } else if (operator == SearchOperator.HAS_KEY) {
      DocumentTerms.ofKey(text, terms);
    } else {
      for (String key : ArrayText.parse(text)) {
        if (key != null) {
          DocumentTerms.ofKey(key, terms);
        }
      }
    }
  }

  private void addElements(String array, Terms terms) throws InvalidValueException {
    for (String key : new ArrayOrder(arrayType()).keys(array)) {
      if (key != null) {
        terms.add(Terms.hash(terms.seed(), key));
      }
    }
  }

  /**
   * SQLite and Java agree only on the text of integers. Two JDKs may not even agree on how many
   * characters replace invalid bytes.
   */
  private static String textOf(Object value, Terms terms) {
    String text = value.toString();
    if (!(value instanceof String || value instanceof Long) || text.indexOf(0xFFFD) >= 0) {
      terms.markIncomplete();
      return "";
    }
    return text;
  }
}
