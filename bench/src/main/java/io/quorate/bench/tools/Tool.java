package io.quorate.bench.tools;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The external tools that measurements need. */
public enum Tool {
  WRK("wrk", "apt-get install wrk, or brew install wrk", "-v"),
  VALKEY(
      "valkey-server",
      "micromamba install -c conda-forge valkey-server, or brew install valkey",
      "--version"),
  NGINX("nginx", "apt-get install nginx, or brew install nginx", "-v"),
  ETCD("etcd", "apt-get install etcd-server, or brew install etcd", "--version"),
  OPENSSL("openssl", "apt-get install openssl, or brew install openssl", "version"),
  NODE("node", "micromamba install -c conda-forge nodejs, or brew install node", "--version"),
  NPM("npm", "micromamba install -c conda-forge nodejs, or brew install node", "--version"),
  PYTHON("python3", "apt-get install python3, or brew install python", "--version"),
  PERF("perf", "apt-get install linux-perf; only on Linux", "--version"),
  JCMD("jcmd", "apt-get install openjdk-17-jdk-headless, or brew install openjdk", "-h");

  private static final List<Path> SYSTEM_DIRECTORIES =
      List.of(Path.of("/usr/sbin"), Path.of("/sbin"));

  private final String command;
  private final String install;
  private final String versionFlag;

  Tool(String command, String install, String versionFlag) {
    this.command = command;
    this.install = install;
    this.versionFlag = versionFlag;
  }

  /** The name of the executable. */
  public String command() {
    return command;
  }

  /** The flag that prints the tool's version. */
  public String versionFlag() {
    return versionFlag;
  }

  /**
   * The tool's path, or null. Searches PATH, then the system's server directories; jcmd is taken
   * from the running JDK.
   */
  public @Nullable Path find() {
    return find(System.getenv("PATH"));
  }

  /** As {@link #find()} with another PATH. */
  public @Nullable Path find(@Nullable String path) {
    if (this == JCMD) {
      Path beside = Path.of(System.getProperty("java.home"), "bin", command);
      return Files.isExecutable(beside) ? beside : null;
    }
    if (path == null) {
      return null;
    }
    List<Path> directories =
        Pattern.compile(Pattern.quote(File.pathSeparator))
            .splitAsStream(path)
            .filter(each -> !each.isEmpty())
            .map(Path::of)
            .toList();
    return Stream.concat(directories.stream(), SYSTEM_DIRECTORIES.stream())
        .map(each -> each.resolve(command))
        .filter(Files::isExecutable)
        .findFirst()
        .orElse(null);
  }

  /** The path of a tool that is known to be installed. */
  public String path() {
    return Objects.requireNonNull(find()).toString();
  }

  /** Why a row that needs this tool is skipped. */
  public String missing() {
    return command + " is not installed (" + install + ")";
  }
}
