package io.quorate.admin.init;

import io.quorate.cluster.HttpUrl;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.command.credentials.UnusableFileException;
import io.quorate.core.data.Membership;
import io.quorate.log.storage.FileFailure;
import io.quorate.node.config.Environment;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the settings and credentials of a secured cluster. */
@Command(
    description = {
      "Writes the settings, certificates and tokens of a secured cluster.",
      "Writes one folder for each host, to copy to its /etc/quorate, and one with the administrator's credentials."
          + " Run it again to add a host, or to renew certificates with less than 30 days left."
    })
final class InitCommand implements Subcommand {

  private static final int MAX_DAYS = 36_500;

  @Parameters(
      paramLabel = "HOST",
      description =
          "a host name or IP address, with :PORT unless the port is 8080. More names for its"
              + " certificate follow after commas. Default: all hosts in the directory")
  private List<String> arguments = new ArrayList<>();

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description = "where to write. Default: quorate-cluster")
  private Path directory = Path.of("quorate-cluster");

  @Option(names = "--renew", description = "also replace certificates that are still good")
  private boolean renew;

  @Option(names = "--new-keys", description = "with each replaced certificate, replace the key too")
  private boolean newKeys;

  @Option(
      names = "--days",
      paramLabel = "N",
      description = "how long certificates are valid. Default: 825")
  private int days = 825;

  @Option(names = "--certificates-only", description = "write no settings and no tokens")
  private boolean certificatesOnly;

  @Override
  public int run(Terminal terminal) throws CommandException {
    if (days < 1 || days > MAX_DAYS) {
      throw CommandException.badUsage("--days: got \"" + days + "\"; takes 1 to " + MAX_DAYS);
    }
    if (Environment.isUnexpanded(directory)) {
      throw CommandException.badUsage(
          "--dir: got \"" + directory + "\"; takes " + Environment.EXPANDED_PATH);
    }
    if (Files.exists(directory) && !Files.isDirectory(directory)) {
      throw CommandException.badUsage("--dir: got the file " + directory + "; takes a directory");
    }
    try (Keytool keytool = new Keytool()) {
      var policy = new CertificateAuthority.Policy(days, renew, newKeys);
      var authority = new CertificateAuthority(directory, keytool, policy);
      if (certificatesOnly) {
        writeCertificates(authority, terminal.printer());
      } else {
        writeCluster(authority, terminal);
      }
    } catch (UnusableFileException unusable) {
      throw CommandException.failed(String.valueOf(unusable.getMessage()));
    } catch (GeneralSecurityException failed) {
      throw CommandException.failed(
          "no certificate was issued; if a key is damaged, add --new-keys: " + failed.getMessage());
    } catch (IOException failed) {
      throw CommandException.failed(FileFailure.describe(failed));
    }
    return ExitStatus.OK;
  }

  private void writeCertificates(CertificateAuthority authority, PrintStream out)
      throws CommandException, IOException, GeneralSecurityException, UnusableFileException {
    Map<Path, List<String>> folders = new LinkedHashMap<>();
    for (String argument : arguments) {
      folders.put(directory.resolve(argument.split(",", -1)[0]), Host.names(argument));
    }
    authority.createIfMissing();
    for (Map.Entry<Path, List<String>> folder : folders.entrySet()) {
      out.println(folder.getKey() + ": " + authority.certify(folder.getKey(), folder.getValue()));
    }
  }

  private void writeCluster(CertificateAuthority authority, Terminal terminal)
      throws CommandException, IOException, GeneralSecurityException, UnusableFileException {
    PrintStream out = terminal.printer();
    ClusterDirectory cluster = new ClusterDirectory(directory, terminal.err());
    List<Host> hosts = arguments.isEmpty() && cluster.exists() ? cluster.hosts() : parseHosts();
    boolean isNew = !cluster.exists();
    if (isNew) {
      authority.createIfMissing();
      cluster.create(hosts);
    }
    List<Host> added = addedHosts(cluster, hosts);
    for (Host host : hosts) {
      Path folder = cluster.folderOf(host);
      List<String> earlier = CertificateAuthority.namesIn(folder);
      // A renewal need not repeat the further names.
      List<String> names =
          host.names().size() == 1
              ? Stream.concat(host.names().stream(), earlier.stream().skip(1)).toList()
              : host.names();
      out.println(folder + ": " + authority.certify(folder, names));
      cluster.writeFilesOf(host, folder);
    }
    String setVariables = cluster.writeAdminVariables();
    out.println("\nCopy each folder's files to /etc/quorate on its host, with their permissions.");
    if (!isNew && added.isEmpty()) {
      out.println("Nodes reload certificates and tokens. Restart those that have a new key.");
      return;
    }
    out.println("There, run \"systemctl enable --now quorate\". Then, here:\n  " + setVariables);
    for (Host host : added) {
      String url = ClusterDirectory.quoted(host.url().toString());
      out.println("  " + terminal.program() + " members --add " + url);
    }
    // A launcher has every command, but server.jar by itself lacks status.
    String check = terminal.program().endsWith(".jar") ? "members" : "status";
    out.println("  " + terminal.program() + " " + check);
    List<String> initial = cluster.initialMembers();
    if (initial.size() == 1) {
      out.println(
          "This is a single node, which cannot grow. Several hosts are separated by spaces.");
    } else if (!added.isEmpty()) {
      out.println(
          "New hosts join the cluster that began with "
              + String.join(",", initial)
              + ". To correct that list before the first start, use a new directory.");
    }
  }

  /** The hosts that are new, and so have to join by a membership change. */
  private List<Host> addedHosts(ClusterDirectory cluster, List<Host> hosts)
      throws IOException, UnusableFileException, CommandException {
    List<HttpUrl> known = cluster.hosts().stream().map(Host::url).toList();
    List<String> initial = cluster.initialMembers();
    List<Host> added =
        hosts.stream()
            .filter(host -> initial.stream().noneMatch(host.url()::matches))
            .filter(host -> !known.contains(host.url()))
            .toList();
    if (initial.size() == 1 && !added.isEmpty()) {
      throw CommandException.failed(
          directory
              + " has a single-node cluster, which cannot grow: name all hosts, separated by spaces,"
              + " and another --dir, then restore a backup on them");
    }
    return added;
  }

  private List<Host> parseHosts() throws CommandException {
    int max = Membership.MAX_FOLLOWERS + 1;
    if (arguments.isEmpty()) {
      throw CommandException.badUsage(
          "HOST: got nothing, and "
              + directory
              + " has no cluster; takes hosts, such as node-1 node-2 node-3");
    }
    if (arguments.size() > max) {
      throw CommandException.badUsage(
          "HOST: got " + arguments.size() + " hosts; takes up to " + max);
    }
    List<Host> hosts = new ArrayList<>();
    for (String argument : arguments) {
      Host host = Host.parse(argument);
      if (hosts.stream().map(Host::url).anyMatch(host.url()::equals)) {
        throw CommandException.badUsage(
            "HOST: got " + host.url().authority() + " twice; takes different hosts or ports");
      }
      hosts.add(host);
    }
    return hosts;
  }
}
