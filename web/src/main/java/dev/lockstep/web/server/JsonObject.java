package dev.lockstep.web.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A JSON object from a request body. A null field counts as missing. The getters throw an HTTP 400
 * error if a field has the wrong type.
 */
public final class JsonObject {
  private final Map<String, Object> fields;

  JsonObject(Map<String, Object> fields) {
    this.fields = fields;
  }

  public boolean has(String name) {
    return fields.get(name) != null;
  }

  public String string(String name) throws HttpException {
    return field(name, String.class, "a string");
  }

  /** Returns a string field, or null if the field is missing. */
  public String optionalString(String name) throws HttpException {
    return has(name) ? string(name) : null;
  }

  public long integer(String name) throws HttpException {
    return fields.get(name) instanceof Integer small
        ? small.longValue()
        : field(name, Long.class, "an integer");
  }

  public double number(String name) throws HttpException {
    return field(name, Number.class, "a number").doubleValue();
  }

  public boolean flag(String name, boolean ifMissing) throws HttpException {
    return has(name) ? field(name, Boolean.class, "true or false") : ifMissing;
  }

  public JsonObject object(String name) throws HttpException {
    return field(name, JsonObject.class, "an object");
  }

  public List<JsonObject> objects(String name) throws HttpException {
    List<JsonObject> objects = new ArrayList<>();
    for (Object element : field(name, List.class, "an array of objects")) {
      if (!(element instanceof JsonObject object)) {
        throw wrongType(name, "an array of objects");
      }
      objects.add(object);
    }
    return objects;
  }

  /** Returns the objects of an array field, or an empty list if the field is missing. */
  public List<JsonObject> optionalObjects(String name) throws HttpException {
    return has(name) ? objects(name) : List.of();
  }

  private <T> T field(String name, Class<T> type, String expected) throws HttpException {
    Object value = fields.get(name);
    if (!type.isInstance(value)) {
      throw wrongType(name, expected);
    }
    return type.cast(value);
  }

  private static HttpException wrongType(String name, String expected) {
    return HttpException.badRequest("the field '" + name + "' must be " + expected);
  }
}
