package io.quorate.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Repairs segment and snapshot names with localized digits, such as {@code segment-٠٠٠٠٠٠٠٠٠١}.
 * Release b189245 formats names in the default locale, and then does not find those files at its
 * next start. If the locale has changed by then, that release starts another log beside them.
 */
final class ForeignDigits {

  /** Marker that exists during renaming. While it exists, all files belong to one log. */
  static final String RENAMING = "names" + Storage.UNFINISHED;

  private static final Pattern NAME = Pattern.compile("(segment|snapshot)-(\\p{Nd}+)");

  private ForeignDigits() {}

  /** The canonical name of a segment or snapshot, with ASCII digits. Other names are unchanged. */
  static String proper(String file) {
    Matcher name = NAME.matcher(file);
    if (!name.matches()) {
      return file;
    }
    StringBuilder canonical = new StringBuilder(name.group(1)).append('-');
    name.group(2).codePoints().forEach(digit -> canonical.append(Character.digit(digit, 10)));
    return canonical.toString();
  }

  /**
   * Renames the files of the only log to their canonical names. The next start resumes an
   * interrupted run.
   */
  static void rename(Storage storage) throws IOException {
    List<String> localized =
        storage.list().stream().filter(file -> !proper(file).equals(file)).toList();
    if (localized.isEmpty()) {
      return;
    }
    storage.create(RENAMING).close();
    storage.fsyncDirectory();
    for (String file : localized) {
      storage.rename(file, proper(file));
    }
    storage.fsyncDirectory();
    storage.delete(RENAMING);
  }

  /**
   * The logs of the directory, one for each digit script, under canonical file names; usually there
   * is only one. A log with localized digits may contain files from several starts, see {@link
   * LogsByStart}.
   */
  static List<Named> logs(StoredFiles files) throws IOException {
    List<String> all = files.list();
    if (all.contains(SeveralLogs.JOINED)) {
      return List.of(new Named(files, Map.of(SeveralLogs.JOINED_NAME, SeveralLogs.JOINED), false));
    }
    boolean renaming = all.contains(RENAMING);
    Map<Integer, Map<String, String>> logs = new TreeMap<>();
    for (String file : all) {
      Matcher name = NAME.matcher(file);
      if (name.matches()) {
        int digit = name.group(2).codePointAt(0);
        int zero = renaming ? 0 : digit - Character.digit(digit, 10);
        logs.computeIfAbsent(zero, none -> new TreeMap<>()).put(proper(file), file);
      }
    }
    List<Named> named = new ArrayList<>();
    logs.forEach((zero, names) -> named.add(new Named(files, names, !renaming && zero != '0')));
    return named.isEmpty() ? List.of(new Named(files, Map.of(), false)) : named;
  }

  /**
   * A view of some files of a directory, under their canonical names.
   *
   * @param names actual name of each file, by its canonical name
   * @param inOwnDigits whether the actual names have localized digits, which release b189245 does not find
   */
  record Named(StoredFiles files, Map<String, String> names, boolean inOwnDigits)
      implements StoredFiles {

    /** A view of only these files, as one log. */
    Named only(Collection<String> subset) {
      Map<String, String> named = new TreeMap<>(names);
      named.keySet().retainAll(subset);
      return new Named(files, named, inOwnDigits);
    }

    @Override
    public String name() {
      return files.name();
    }

    @Override
    public List<String> list() {
      return List.copyOf(names.keySet());
    }

    @Override
    public StorageFile openToRead(String file) throws IOException {
      return files.openToRead(names.getOrDefault(file, file));
    }

    @Override
    public long changedMillis(String file) throws IOException {
      return files.changedMillis(names.getOrDefault(file, file));
    }
  }
}
