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
 * Segments and snapshots whose names have the digits of another language, such as {@code
 * segment-٠٠٠٠٠٠٠٠٠١}. An earlier release named them so on machines with that language, and did not
 * find them at its next start. If the language had changed by then, it began another log beside
 * them.
 */
final class ForeignDigits {

  /** This file exists while files are being renamed. It means that all files belong to one log. */
  static final String RENAMING = "names" + DataDirectory.UNFINISHED;

  private static final Pattern NAME = Pattern.compile("(segment|snapshot)-(\\p{Nd}+)");

  private ForeignDigits() {}

  /** The proper name, with the digits 0 to 9; other names are not changed. */
  static String proper(String file) {
    Matcher name = NAME.matcher(file);
    if (!name.matches()) {
      return file;
    }
    StringBuilder proper = new StringBuilder(name.group(1)).append('-');
    name.group(2).codePoints().forEach(digit -> proper.append(Character.digit(digit, 10)));
    return proper.toString();
  }

  /**
   * Gives the files of the only log their proper names. The next start continues an interrupted
   * renaming.
   */
  static void rename(Storage storage) throws IOException {
    List<String> others =
        storage.list().stream().filter(file -> !proper(file).equals(file)).toList();
    if (others.isEmpty()) {
      return;
    }
    storage.create(RENAMING).close();
    storage.fsyncDirectory();
    for (String file : others) {
      storage.rename(file, proper(file));
    }
    storage.fsyncDirectory();
    storage.delete(RENAMING);
  }

  /**
   * The logs of the directory, one for each kind of digits, with the proper names of their files;
   * usually there is only one. A log in other digits than 0 to 9 may have the files of several
   * starts, see {@link LogsByStart}.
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
   * A view of some files of a directory, under their proper names.
   *
   * @param names actual name of each file, by its proper name
   * @param inOwnDigits whether their names have other digits than 0 to 9, so that the earlier
   *     release never found them
   */
  record Named(StoredFiles files, Map<String, String> names, boolean inOwnDigits)
      implements StoredFiles {

    /** A view of only these files, as one log. */
    Named only(Collection<String> some) {
      Map<String, String> named = new TreeMap<>(names);
      named.keySet().retainAll(some);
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
