package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Makes changed copies of {@link Json} values, as PostgreSQL's operators on JSONB do. */
final class JsonEdits {
  /** What happens at the end of a path. Only REPLACE and DELETE add no missing value. */
  enum Action {
    SET,
    REPLACE,
    INSERT_BEFORE,
    INSERT_AFTER,
    DELETE
  }

  private final List<String> path;
  private final Action action;
  private final Object value;

  private JsonEdits(List<String> path, Action action, Object value) {
    this.path = path;
    this.action = action;
    this.value = value;
  }

  static Object concat(Object left, Object right) {
    if (left instanceof Map<?, ?> one && right instanceof Map<?, ?> other) {
      Map<String, Object> merged = copy(one);
      merged.putAll(copy(other));
      return merged;
    }
    List<Object> joined = new ArrayList<>(JsonComparison.asList(left));
    joined.addAll(JsonComparison.asList(right));
    return joined;
  }

  /** Removes members from an object, or strings from an array. */
  static Object withoutKeys(Object document, Set<String> keys) throws InvalidValueException {
    refuseScalar(document);
    if (document instanceof Map<?, ?> object) {
      Map<String, Object> kept = copy(object);
      keys.forEach(kept::remove);
      return kept;
    }
    return JsonComparison.asList(document).stream()
        .filter(each -> !(each instanceof String key && keys.contains(key)))
        .toList();
  }

  /** Applies an action at a path. Nothing changes if a step before the last one is missing. */
  static Object edit(Object document, List<String> path, Action action, Object value)
      throws InvalidValueException {
    refuseScalar(document);
    return path.isEmpty() ? document : new JsonEdits(path, action, value).edited(document, 0);
  }

  private Object edited(Object parent, int depth) throws InvalidValueException {
    if (path.get(depth) == null) {
      throw new InvalidValueException(
          SqlState.NULL_VALUE_NOT_ALLOWED.code(), "a step of the path is NULL");
    } else if (parent instanceof Map<?, ?> object) {
      return editObject(copy(object), depth);
    }
    return parent instanceof List<?> array ? editArray(new ArrayList<>(array), depth) : parent;
  }

  private Object editObject(Map<String, Object> object, int depth) throws InvalidValueException {
    String key = path.get(depth);
    if (!object.containsKey(key)) {
      if (addsAt(depth)) {
        object.put(key, value);
      }
    } else if (depth < path.size() - 1) {
      object.put(key, edited(object.get(key), depth + 1));
    } else {
      switch (action) {
        case SET, REPLACE -> object.put(key, value);
        case DELETE -> object.remove(key);
        case INSERT_BEFORE, INSERT_AFTER ->
            throw JsonFamily.invalid("the key exists already; jsonb_set() replaces its value");
      }
    }
    return object;
  }

  private Object editArray(List<Object> array, int depth) throws InvalidValueException {
    Long position = JsonParts.index(path.get(depth), array.size());
    if (position == null) {
      throw new InvalidValueException(
          InvalidValueException.INVALID_TEXT,
          "step " + (depth + 1) + " of the path meets an array, but is no integer");
    }
    int index = position.intValue();
    if (position < 0 || position >= array.size()) {
      if (addsAt(depth)) {
        array.add(position < 0 ? 0 : array.size(), value);
      }
    } else if (depth < path.size() - 1) {
      array.set(index, edited(array.get(index), depth + 1));
    } else {
      switch (action) {
        case SET, REPLACE -> array.set(index, value);
        case DELETE -> array.remove(index);
        case INSERT_BEFORE -> array.add(index, value);
        case INSERT_AFTER -> array.add(index + 1, value);
      }
    }
    return array;
  }

  private boolean addsAt(int depth) {
    return depth == path.size() - 1 && action != Action.REPLACE && action != Action.DELETE;
  }

  private static Map<String, Object> copy(Map<?, ?> object) {
    Map<String, Object> copy = Json.newObject();
    object.forEach((key, member) -> copy.put((String) key, member));
    return copy;
  }

  private static void refuseScalar(Object document) throws InvalidValueException {
    if (JsonComparison.isScalar(document)) {
      throw JsonFamily.invalid("only a JSON object or array has parts to change or delete");
    }
  }
}
