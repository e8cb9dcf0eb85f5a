package io.quorate.log.migration;

import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import io.quorate.log.storage.StoredFiles;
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
 * Release 0.1 formats names in the default locale, and then does not find those files at its next
 * start. If the locale has changed by then, that release starts another log beside them.
 */
public final class LocalizedNames {

  /** Marker that exists during renaming. While it exists, all files belong to one log. */
  static final String RENAMING = "names" + Storage.UNFINISHED;

  private static final Pattern NAME = Pattern.compile("(segment|snapshot)-(\\p{Nd}+)");

  private LocalizedNames() {}

  /** The canonical name of a segment or snapshot, with ASCII digits. Other names are unchanged. */
  static String canonical(String file) {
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
  public static void rename(Storage storage) throws IOException {
    List<String> localized =
        storage.list().stream().filter(file -> !canonical(file).equals(file)).toList();
    if (localized.isEmpty()) {
      return;
    }
    storage.create(RENAMING).close();
    storage.fsyncDirectory();
    for (String file : localized) {
      storage.rename(file, canonical(file));
    }
    storage.fsyncDirectory();
    storage.delete(RENAMING);
  }

  /**
   * The logs of the directory, one for each digit script, under canonical file names; usually there
   * is only one. A log with localized digits may contain files from several starts, see {@link
   * LogsByStart}.
   */
  public static List<LogView> logs(StoredFiles files) throws IOException {
    List<String> all = files.list();
    if (all.contains(LogMerger.JOINED)) {
      return List.of(new LogView(files, Map.of(LogMerger.JOINED_NAME, LogMerger.JOINED), false));
    }
    boolean renaming = all.contains(RENAMING);
    Map<Integer, Map<String, String>> logs = new TreeMap<>();
    for (String file : all) {
      Matcher name = NAME.matcher(file);
      if (name.matches()) {
        int digit = name.group(2).codePointAt(0);
        int zero = renaming ? 0 : digit - Character.digit(digit, 10);
        logs.computeIfAbsent(zero, none -> new TreeMap<>()).put(canonical(file), file);
      }
    }
    List<LogView> named = new ArrayList<>();
    logs.forEach((zero, names) -> named.add(new LogView(files, names, !renaming && zero != '0')));
    return named.isEmpty() ? List.of(new LogView(files, Map.of(), false)) : named;
  }

  /**
   * A view of some files of a directory, under their canonical names.
   *
   * @param names actual name of each file, by its canonical name
   * @param localized whether the actual names have localized digits, which release 0.1 does not
   *     find
   */
  public record LogView(StoredFiles files, Map<String, String> names, boolean localized)
      implements StoredFiles {

    /** A view of only these files, as one log. */
    LogView only(Collection<String> subset) {
      Map<String, String> named = new TreeMap<>(names);
      named.keySet().retainAll(subset);
      return new LogView(files, named, localized);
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
    public long modifiedMillis(String file) throws IOException {
      return files.modifiedMillis(names.getOrDefault(file, file));
    }
  }
}
