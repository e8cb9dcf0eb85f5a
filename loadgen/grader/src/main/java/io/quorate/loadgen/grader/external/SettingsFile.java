package io.quorate.loadgen.grader.external;

import io.quorate.command.CommandException;
import io.quorate.command.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The syntax of a target file: lines of {@code name = value} or {@code name: value}, and comments
 * after {@code #}. Accepts what editors and word processors make of that: byte order marks, UTF-16,
 * any line ending, curly quotes and non-breaking spaces.
 */
public final class SettingsFile {
  private static final int MAX_BYTES = 64 << 10;
  private static final Pattern LINE = Pattern.compile("([\\w.-]+)\\s*[=:]\\s*(.*)");
  private static final Pattern QUOTED_OR_COMMENT =
      Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*')|(?:^|\\s)#.*");

  static final SettingsFile EMPTY = new SettingsFile(Path.of(""), List.of());

  final Path file;
  private final List<Setting> settings = new ArrayList<>();

  private SettingsFile(Path file, List<Setting> settings) {
    this.file = file;
    this.settings.addAll(settings);
  }

  /** Reads the file, and refuses an unknown name. */
  public SettingsFile(Path file) throws CommandException {
    this.file = file;
    int number = 0;
    for (String raw : normalize(text("--target", file, "target file")).lines().toList()) {
      number++;
      String text = QUOTED_OR_COMMENT.matcher(raw).replaceAll("$1").strip();
      if (text.isEmpty()) {
        continue;
      }
      if (text.contains(TextInput.UNDECODABLE)) {
        throw CommandException.badUsage(
            file + ":" + number + ": the line is not valid Unicode; save the file as UTF-8");
      }
      Matcher line = LINE.matcher(text);
      if (!line.matches()) {
        throw CommandException.badUsage(
            file
                + ":"
                + number
                + ": not a setting; write one on each line, such as leader = http://localhost:8000 (see docs/learn/target.md)");
      }
      Setting setting =
          new Setting(
              file,
              number,
              line.group(1).toLowerCase(Locale.ROOT).replaceAll("[_-]", "."),
              line.group(2));
      if (!TargetFile.NAMES.contains(setting.name())) {
        throw CommandException.flag(
            setting.place(), line.group(1), "one of " + String.join(", ", TargetFile.NAMES));
      }
      if (setting.value().isEmpty()) {
        throw setting.invalid("a value on the same line");
      }
      settings.add(setting);
    }
  }

  /**
   * Reads a small text file.
   *
   * @param origin the flag or the file that names it, for messages
   * @param kind what it is, for messages
   */
  public static String text(String origin, Path file, String kind) throws CommandException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw CommandException.flag(origin, file.toString(), "a " + kind + " of at most 64 KiB");
      }
      return TextInput.of(bytes).text();
    } catch (TextInput.NotTextException binary) {
      throw CommandException.badUsage(file + " " + binary.getMessage());
    } catch (IOException unreadable) {
      throw CommandException.flag(
          origin, file.toString(), "a file that exists and can be read (see docs/learn/target.md)");
    }
  }

  private static String normalize(String text) {
    return text.replaceAll("[\\p{Cf}\\x1A]", "")
        .replaceAll("\\h", " ")
        .replaceAll("[“”„]", "\"")
        .replaceAll("[‘’]", "'");
  }

  SettingsFile without(String... names) {
    SettingsFile rest = new SettingsFile(file, settings);
    rest.settings.removeAll(all(names));
    return rest;
  }

  SettingsFile withDefaults(Map<String, String> defaults) {
    SettingsFile complete = new SettingsFile(file, settings);
    defaults.forEach(
        (name, value) -> {
          if (all(name).isEmpty()) {
            complete.settings.add(new Setting(file, 0, name, value));
          }
        });
    return complete;
  }

  SettingsFile asDerived() {
    return new SettingsFile(
        file,
        settings.stream()
            .map(each -> new Setting(file, each.line(), each.name(), each.value(), true))
            .toList());
  }

  /** The values of the settings with any of these names. */
  public List<String> values(String... names) {
    return all(names).stream().map(Setting::value).toList();
  }

  List<Setting> all(String... names) {
    return settings.stream().filter(setting -> List.of(names).contains(setting.name())).toList();
  }

  /** The only setting with any of these names, or null. */
  @Nullable Setting optional(String... names) throws CommandException {
    List<Setting> found = all(names);
    if (found.size() > 1) {
      throw CommandException.badUsage(
          found.get(1).place()
              + ": "
              + found.get(1).name()
              + " conflicts with line "
              + found.get(0).line()
              + "; keep one of the two");
    }
    return found.isEmpty() ? null : found.get(0);
  }

  Setting required(String name, String example) throws CommandException {
    Setting setting = optional(name);
    if (setting == null) {
      throw CommandException.badUsage(
          file + ": " + name + " is missing; add a line such as " + name + " = " + example);
    }
    return setting;
  }
}
