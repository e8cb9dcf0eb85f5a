package io.quorate.bench.results;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The machine of a run.
 *
 * @param kernel name and version of the system
 * @param processor its name as given by the maker
 * @param java the virtual machine, and its version
 */
@JsonPropertyOrder({"cores", "processor"})
public record Machine(int cores, String kernel, String processor, String java) {
  private static final Path PROCESSORS = Path.of("/proc/cpuinfo");
  private static final Pattern MODEL = Pattern.compile("(?m)^model name\\s*:\\s*(.+)$");

  public static Machine here() {
    return new Machine(
        Runtime.getRuntime().availableProcessors(),
        System.getProperty("os.name") + " " + System.getProperty("os.version"),
        model(),
        System.getProperty("java.vm.name") + " " + Runtime.version());
  }

  private static String model() {
    try {
      Matcher model = MODEL.matcher(Files.readString(PROCESSORS));
      if (model.find()) {
        return model.group(1).strip();
      }
    } catch (IOException notLinux) {
      // Then use what Java knows.
    }
    return System.getProperty("os.arch");
  }

  /** In one line. */
  public String described() {
    return cores + " cores (" + processor + "), " + kernel + ", " + java;
  }
}
