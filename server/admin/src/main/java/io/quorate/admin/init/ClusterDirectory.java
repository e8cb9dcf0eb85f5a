package io.quorate.admin.init;

import static io.quorate.admin.init.CertificateAuthority.CA_CERTIFICATE;

import io.quorate.access.Secrets;
import io.quorate.cluster.HttpUrl;
import io.quorate.command.CommandException;
import io.quorate.command.SavedFile;
import io.quorate.command.credentials.FileText;
import io.quorate.command.credentials.UnusableFileException;
import io.quorate.node.config.EnvironmentFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster's settings and tokens, beside the files of its {@link CertificateAuthority}.
 *
 * <pre>
 *  cluster-urls                     the initial members, comma-separated
 *  clients                          the original of every node's AUTH_FILE
 *  admin/token, ca.pem, env         the administrator's credentials
 *  HOST/node.env, ca.pem, clients   for /etc/quorate; node.env is written only once
 * </pre>
 */
final class ClusterDirectory {

  private static final String INITIAL_MEMBERS = "cluster-urls";
  private static final String CLIENTS = "clients";
  private static final String ADMIN = "admin";
  private static final String SETTINGS = "node.env";
  private static final Set<String> RESERVED =
      Set.of(INITIAL_MEMBERS, CLIENTS, ADMIN, CA_CERTIFICATE, CertificateAuthority.CA_KEY);

  private final Path directory;
  private final PrintStream warnings;

  ClusterDirectory(Path directory, PrintStream warnings) {
    this.directory = directory;
    this.warnings = warnings;
  }

  boolean exists() {
    return Files.exists(directory.resolve(INITIAL_MEMBERS));
  }

  void create(List<Host> hosts) throws IOException {
    Path admin = directory.resolve(ADMIN);
    SecretFolders.createPrivate(admin);
    if (!Files.exists(admin.resolve("token"))) {
      String token = Secrets.newToken();
      FileText.appendLine(directory.resolve(CLIENTS), "admin " + Secrets.hashed(token) + " admin");
      SavedFile.fsync(directory.resolve(CLIENTS));
      SavedFile.writeSecret(admin.resolve("token"), token + "\n");
    }
    SavedFile.writePublic(directory.resolve(INITIAL_MEMBERS), urls(hosts) + "\n");
  }

  List<String> initialMembers() throws UnusableFileException {
    return List.of(read(directory.resolve(INITIAL_MEMBERS)).strip().split(",", -1));
  }

  /** The hosts that have a folder. */
  List<Host> hosts() throws IOException, UnusableFileException, CommandException {
    return List.copyOf(hostsByFolder().values());
  }

  private Map<Path, Host> hostsByFolder()
      throws IOException, UnusableFileException, CommandException {
    Map<Path, Host> hosts = new LinkedHashMap<>();
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path folder : entries.sorted().toList()) {
        Path settings = folder.resolve(SETTINGS);
        String url =
            Files.exists(settings) ? EnvironmentFile.read("--dir", settings).get("NODE_URL") : null;
        if (url != null) {
          hosts.put(folder, Host.parse(url));
        }
      }
    }
    return hosts;
  }

  /** The host's folder, also after it was renamed or its {@code NODE_URL} was edited. */
  Path folderOf(Host host) throws IOException, UnusableFileException, CommandException {
    Path usual = defaultFolderOf(host);
    Map<Path, Host> existing = hostsByFolder();
    List<Path> own =
        existing.entrySet().stream()
            .filter(entry -> entry.getValue().url().equals(host.url()))
            .map(Map.Entry::getKey)
            .toList();
    if (own.isEmpty() && existing.containsKey(usual)) {
      throw CommandException.failed(
          usual
              + " has another NODE_URL than "
              + host.url()
              + ": name that host, or rename the folder");
    }
    return own.isEmpty() || own.contains(usual) ? usual : own.get(0);
  }

  /** Has no colon, which scp would misread. */
  private Path defaultFolderOf(Host host) {
    String name = host.names().get(0).replace(':', '_');
    boolean needsPort = host.url().port() != Host.DEFAULT_PORT || RESERVED.contains(name);
    return directory.resolve(needsPort ? name + "_" + host.url().port() : name);
  }

  void writeFilesOf(Host host, Path folder) throws IOException, UnusableFileException {
    copy(CA_CERTIFICATE, folder);
    copy(CLIENTS, folder);
    if (Files.exists(folder.resolve(SETTINGS))) {
      return;
    }
    List<String> members = initialMembers();
    SavedFile.writePublic(
        folder.resolve(SETTINGS),
        String.join(
            "\n",
            "# Copy the files of this folder to /etc/quorate. See quorate node --help.",
            "NODE_URL=" + host.url(),
            members.size() == 1
                ? "ROLE=leader"
                : "ROLE=\nCLUSTER_URLS=" + String.join(",", members),
            "BIND_ADDRESS=" + host.bindAddress(),
            "PORT=" + host.url().port(),
            "DATA_DIR=/var/lib/quorate",
            "TLS_CERT=" + CertificateAuthority.CERTIFICATE,
            "TLS_KEY=" + CertificateAuthority.KEY,
            "TLS_CA=" + CA_CERTIFICATE,
            "UNSECURED_START=refuse",
            "AUTH_FILE=" + CLIENTS + "\n"));
  }

  /** Writes the variables for the administrator's shell, and returns the command that sets them. */
  String writeAdminVariables() throws IOException, UnusableFileException, CommandException {
    Path admin = directory.resolve(ADMIN);
    SecretFolders.createPrivate(admin);
    copy(CA_CERTIFICATE, admin);
    Path absolute = admin.toRealPath();
    SavedFile.writePublic(
        admin.resolve("env"),
        String.join(
            "\n",
            "# Rewritten by each quorate init.",
            "export QUORATE_URL=" + quoted(urls(hosts())),
            "export QUORATE_CA=" + quoted(absolute.resolve(CA_CERTIFICATE).toString()),
            "export QUORATE_TOKEN_FILE=" + quoted(absolute.resolve("token").toString()) + "\n"));
    return ". " + quoted(admin.resolve("env").toString());
  }

  /** Updates a folder's copy of a file, unless the copy was edited later than the original. */
  private void copy(String name, Path folder) throws IOException, UnusableFileException {
    Path original = directory.resolve(name);
    Path copy = folder.resolve(name);
    String text = read(original);
    if (!Files.exists(copy)
        || Files.getLastModifiedTime(copy).compareTo(Files.getLastModifiedTime(original)) <= 0) {
      SavedFile.writePublic(copy, text);
    } else if (!read(copy).equals(text)) {
      warnings.println(copy + " was edited, and is kept: make the same change in " + original);
    }
  }

  /** The text as one word of a POSIX shell. */
  static String quoted(String text) {
    return text.matches("[\\w./:,-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  private static String urls(List<Host> hosts) {
    return hosts.stream().map(Host::url).map(HttpUrl::toString).collect(Collectors.joining(","));
  }

  private static String read(Path file) throws UnusableFileException {
    return FileText.read("--dir", file);
  }
}
