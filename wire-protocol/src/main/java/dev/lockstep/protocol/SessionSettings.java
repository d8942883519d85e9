package dev.lockstep.protocol;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings of a session, such as {@code app.user}, as texts by their names in lower case. The
 * driver keeps them, and sends those that were changed with each request. So no node remembers any,
 * and they survive a failover. Immutable.
 */
public final class SessionSettings {

  /** Begins the name of a {@code Hello} property that has the first value of a setting. */
  public static final String PROPERTY_PREFIX = "setting.";

  /** The setting with the name of the session's time zone; see {@link ZoneNames}. */
  public static final String TIME_ZONE = "timezone";

  /** The setting that limits a statement's wait for a lock; see {@link Timeouts}. */
  public static final String LOCK_TIMEOUT = "lock_timeout";

  /** The setting with the schemas in which names are looked up. */
  public static final String SEARCH_PATH = "search_path";

  /** The role that SET ROLE has chosen, or {@code none}. A node checks it with each request. */
  public static final String ROLE = "role";

  /** The most settings that an application may change. */
  public static final int COUNT_MAX = 100;

  /** The most bytes of names and values that an application may set. */
  public static final int BYTES_MAX = 16 << 10;

  /** A request also has a few settings that the driver adds. */
  private static final int REQUEST_FACTOR = 2;

  /** A log entry has the first values, those of the request, and a few that the node adds. */
  private static final int ENTRY_FACTOR = 4;

  public static final SessionSettings NONE = new SessionSettings(new TreeMap<>());

  private final SortedMap<String, String> values;
  private final long bytes;

  private SessionSettings(SortedMap<String, String> values) {
    long sum = 0;
    for (Map.Entry<String, String> each : values.entrySet()) {
      sum += (each.getKey() + each.getValue()).getBytes(StandardCharsets.UTF_8).length;
    }
    this.values = Collections.unmodifiableSortedMap(values);
    this.bytes = sum;
  }

  public static SessionSettings of(Map<String, String> values) {
    return values.isEmpty() ? NONE : new SessionSettings(new TreeMap<>(values));
  }

  /**
   * Returns the first values that the properties of a {@code Hello} give.
   *
   * @throws ProtocolException if they exceed the limits
   */
  public static SessionSettings ofProperties(Map<String, String> properties) {
    Map<String, String> values = new TreeMap<>();
    properties.forEach((name, value) -> {
      if (name.startsWith(PROPERTY_PREFIX)) {
        values.put(name.substring(PROPERTY_PREFIX.length()), value);
      }
    });
    return of(values).checked(1);
  }

  /** Returns the value, or null if there is none. */
  public String get(String name) {
    return values.get(name);
  }

  /** Returns how long a statement may wait for a lock, or 0 if the session sets no limit. */
  public int lockTimeoutMillis() {
    return Math.max(0, Timeouts.millis(get(LOCK_TIMEOUT)));
  }

  public Map<String, String> values() {
    return values;
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }

  /** Returns a copy in which a setting has this value, or none if that is null. */
  public SessionSettings with(String name, String value) {
    SortedMap<String, String> changed = new TreeMap<>(values);
    changed.compute(name, (key, former) -> value);
    return new SessionSettings(changed);
  }

  /** Returns a copy in which the given settings replace those of the same name. */
  public SessionSettings with(SessionSettings later) {
    if (later.isEmpty()) {
      return this;
    }
    SortedMap<String, String> changed = new TreeMap<>(values);
    changed.putAll(later.values);
    return new SessionSettings(changed);
  }

  /** Whether an application may have these settings. */
  public boolean fitsSession() {
    // A character takes at most three bytes.
    return fits(1)
        && values.keySet().stream().allMatch(name -> name.length() <= Limits.NAME_BYTES_MAX / 3);
  }

  private boolean fits(int factor) {
    return values.size() <= factor * COUNT_MAX && bytes <= (long) factor * BYTES_MAX;
  }

  private SessionSettings checked(int factor) {
    if (!fits(factor)) {
      throw new ProtocolException(values.size() + " settings of " + bytes + " bytes are too many");
    }
    return this;
  }

  /** Returns an upper bound for the bytes that {@link #encode} writes. */
  public long sizeBound() {
    return bytes + 6L * values.size() + 2;
  }

  public void encode(WireWriter out) {
    Properties.encode(out, values);
  }

  /** Reads the settings of a request. */
  static SessionSettings decode(WireReader in) {
    return of(Properties.decode(in)).checked(REQUEST_FACTOR);
  }

  /** Reads the settings of a log entry. */
  public static SessionSettings decodeOfEntry(WireReader in) {
    return of(Properties.decode(in)).checked(ENTRY_FACTOR);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SessionSettings that && values.equals(that.values);
  }

  @Override
  public int hashCode() {
    return values.hashCode();
  }

  /** Leaves out the values, which may be secret. */
  @Override
  public String toString() {
    return values.keySet().toString();
  }
}
