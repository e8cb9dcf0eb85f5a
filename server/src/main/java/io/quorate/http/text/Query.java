package io.quorate.http.text;

import java.util.ArrayList;
import java.util.List;

/**
 * A query string, still form-encoded (WHATWG URL, section 5), so a plus sign is a space. Names are
 * case-insensitive.
 *
 * @param text empty if there is no query
 */
public record Query(String text) {

  public static final Query NONE = new Query("");

  public boolean isEmpty() {
    return text.isEmpty();
  }

  /**
   * Returns a parameter's decoded value, or "" if missing. An empty or repeated one is an error.
   */
  public String parameter(String name, ValidationErrors errors) {
    return PercentEncoding.text(encodedOnce(name, false, errors));
  }

  /** Returns a parameter's value, still percent-encoded, or "" if it is missing or empty. */
  String encodedOnce(String name, ValidationErrors errors) {
    return encodedOnce(name, true, errors);
  }

  private String encodedOnce(String name, boolean mayBeEmpty, ValidationErrors errors) {
    String found = "";
    boolean seen = false;
    for (int start = 0; start < text.length(); ) {
      int end = endOfPair(start);
      int afterName = endOfName(start, end);
      if (nameEquals(name, start, afterName)) {
        if (seen) {
          return errors.badRequest(name + " occurs more than once; send it once", "");
        }
        seen = true;
        found = value(afterName, end);
        if (found.isEmpty() && !mayBeEmpty) {
          return errors.badRequest(name + " is empty; give it a value or leave it out", "");
        }
      }
      start = end + 1;
    }
    return found;
  }

  /** Returns a parameter's first value, still percent-encoded, or "" if it is missing. */
  public String encodedParameter(String name) {
    for (int start = 0; start < text.length(); ) {
      int end = endOfPair(start);
      int afterName = endOfName(start, end);
      if (nameEquals(name, start, afterName)) {
        return value(afterName, end);
      }
      start = end + 1;
    }
    return "";
  }

  /** Whether the parameter occurs, with or without a value. */
  public boolean has(String name) {
    for (int start = 0; start < text.length(); start = endOfPair(start) + 1) {
      if (nameEquals(name, start, endOfName(start, endOfPair(start)))) {
        return true;
      }
    }
    return false;
  }

  /** Returns all parameter names except the known ones, undecoded. */
  public List<String> namesExcept(List<String> known) {
    List<String> others = List.of();
    for (int start = 0; start < text.length(); ) {
      int end = endOfPair(start);
      int afterName = endOfName(start, end);
      if (afterName > start && !isOneOf(known, start, afterName)) {
        others = others.isEmpty() ? new ArrayList<>() : others;
        others.add(text.substring(start, afterName));
      }
      start = end + 1;
    }
    return others;
  }

  private boolean isOneOf(List<String> names, int start, int end) {
    for (int i = 0; i < names.size(); i++) {
      if (nameEquals(names.get(i), start, end)) {
        return true;
      }
    }
    return false;
  }

  private String value(int afterName, int end) {
    return text.substring(Math.min(end, afterName + 1), end).replace('+', ' ');
  }

  private int endOfPair(int start) {
    int end = text.indexOf('&', start);
    return end < 0 ? text.length() : end;
  }

  private int endOfName(int start, int endOfPair) {
    int equals = text.indexOf('=', start);
    return equals < 0 ? endOfPair : Math.min(equals, endOfPair);
  }

  private boolean hasEscape(int start, int end) {
    for (int i = start; i < end; i++) {
      if (text.charAt(i) == '%') {
        return true;
      }
    }
    return false;
  }

  private boolean nameEquals(String name, int start, int end) {
    int length = end - start;
    if (length == name.length()
        && (text.startsWith(name, start) || text.regionMatches(true, start, name, 0, length))) {
      return true;
    }
    return length > name.length()
        && hasEscape(start, end)
        && PercentEncoding.text(text.substring(start, end)).equalsIgnoreCase(name);
  }
}
