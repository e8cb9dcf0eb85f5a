package io.quorate.http.text;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A query string, still form-encoded (WHATWG URL, section 5), so a plus sign is a space. Names are
 * case-insensitive. The text is split into its pairs once, because each request looks up many
 * names.
 */
public final class Query {

  public static final Query NONE = new Query("");

  private final String text;
  private final boolean hasEscapes;

  /** Where each pair ends. */
  private final int[] ends;

  /** Where the name of each pair ends. */
  private final int[] nameEnds;

  /** The values that were looked up. Threads may race to fill in equal strings. */
  private final @Nullable String[] values;

  /** Takes the text after the question mark, which is empty if there is no query. */
  public Query(String text) {
    this.text = text;
    this.hasEscapes = text.indexOf('%') >= 0;
    int pairs = 0;
    for (int start = 0; start < text.length(); start = indexOrEnd('&', start) + 1) {
      pairs++;
    }
    this.ends = new int[pairs];
    this.nameEnds = new int[pairs];
    this.values = new String[pairs];
    int equalsSign = -1; // searched once for all pairs without one, which keeps this linear
    for (int pair = 0; pair < pairs; pair++) {
      ends[pair] = indexOrEnd('&', start(pair));
      if (equalsSign < start(pair)) {
        equalsSign = indexOrEnd('=', start(pair));
      }
      nameEnds[pair] = Math.min(ends[pair], equalsSign);
    }
  }

  private int indexOrEnd(char wanted, int from) {
    int index = text.indexOf(wanted, from);
    return index < 0 ? text.length() : index;
  }

  public String text() {
    return text;
  }

  /** The heap of the text, of the values that were looked up in it, and of the index. */
  public long heapBytes() {
    return 2L * text.length() + 3L * Integer.BYTES * ends.length;
  }

  public boolean isEmpty() {
    return text.isEmpty();
  }

  /**
   * Returns a parameter's decoded value, or "" if missing. An empty or repeated one is an error.
   */
  public String parameter(QueryParameter name, ValidationErrors errors) {
    return undeclared(name.text(), errors);
  }

  /** As {@link #parameter}, for a name that is not part of the API. */
  public String undeclared(String name, ValidationErrors errors) {
    return PercentEncoding.text(encodedOnce(name, false, errors));
  }

  /** Returns a parameter's value, still percent-encoded, or "" if it is missing or empty. */
  String encodedOnce(QueryParameter name, ValidationErrors errors) {
    return encodedOnce(name.text(), true, errors);
  }

  private String encodedOnce(String name, boolean mayBeEmpty, ValidationErrors errors) {
    int pair = find(name, 0);
    if (pair < 0) {
      return "";
    }
    String value = value(pair);
    if (value.isEmpty() && !mayBeEmpty) {
      return errors.badRequest(name + " is empty; give it a value or leave it out", "");
    }
    return find(name, pair + 1) < 0
        ? value
        : errors.badRequest(name + " occurs more than once; send it once", "");
  }

  /** Returns a parameter's first value, still percent-encoded, or "" if it is missing. */
  public String encodedParameter(String name) {
    int pair = find(name, 0);
    return pair < 0 ? "" : value(pair);
  }

  /** Whether the parameter occurs, with or without a value. */
  public boolean has(QueryParameter name) {
    return hasUndeclared(name.text());
  }

  /** As {@link #has}, for a name that is not part of the API. */
  public boolean hasUndeclared(String name) {
    return find(name, 0) >= 0;
  }

  /** Returns all parameter names except the known ones, undecoded. An empty name is "=". */
  public List<String> namesExcept(List<String> known) {
    List<String> others = List.of();
    for (int pair = 0; pair < ends.length; pair++) {
      if (ends[pair] > start(pair) && !hasNameIn(pair, known)) {
        if (others.isEmpty()) {
          others = new ArrayList<>();
        }
        others.add(nameEnds[pair] > start(pair) ? encodedName(pair) : "=");
      }
    }
    return others;
  }

  /** A copy in which the parameter has only this value, which must be encoded. */
  public Query with(QueryParameter name, String value) {
    StringBuilder copy = new StringBuilder();
    for (int pair = 0; pair < ends.length; pair++) {
      if (ends[pair] > start(pair) && !hasName(pair, name.text())) {
        copy.append(text, start(pair), ends[pair]).append('&');
      }
    }
    return new Query(copy + name.text() + '=' + value);
  }

  /** The first pair with this name from pair {@code from} on; -1 if there is none. */
  private int find(String name, int from) {
    for (int pair = from; pair < ends.length; pair++) {
      if (hasName(pair, name)) {
        return pair;
      }
    }
    return -1;
  }

  private boolean hasNameIn(int pair, List<String> names) {
    for (int i = 0; i < names.size(); i++) {
      if (hasName(pair, names.get(i))) {
        return true;
      }
    }
    return false;
  }

  private boolean hasName(int pair, String name) {
    int start = start(pair);
    int length = nameEnds[pair] - start;
    if (length == name.length()) {
      return text.startsWith(name, start) || text.regionMatches(true, start, name, 0, length);
    }
    return hasEscapes
        && length > name.length()
        && PercentEncoding.text(encodedName(pair)).equalsIgnoreCase(name);
  }

  private int start(int pair) {
    return pair == 0 ? 0 : ends[pair - 1] + 1;
  }

  private String encodedName(int pair) {
    return text.substring(start(pair), nameEnds[pair]);
  }

  private String value(int pair) {
    String value = values[pair];
    if (value == null) {
      value =
          text.substring(Math.min(ends[pair], nameEnds[pair] + 1), ends[pair]).replace('+', ' ');
      values[pair] = value;
    }
    return value;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Query query && text.equals(query.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }
}
