package io.quorate.node.config;

import io.quorate.http.forward.LeaderConnections;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Divides the file descriptors of this process, so that clients cannot use up those that the log
 * and the peers need.
 *
 * @param limit how many files and sockets the process may have open
 */
public record DescriptorBudget(long limit) {
  /** Enough for the files, the peers of the largest cluster, forwarding and excess connections. */
  private static final long MAX_RESERVE = 4096;

  /** A large lane of forwarding may use the limit divided by this. */
  private static final int FORWARDING_SHARE = 20;

  /** All lanes together have the connections of this many large ones. */
  private static final int FORWARDING_LANES = 7;

  private static final Path LINUX_LIMITS = Path.of("/proc/self/limits");
  private static final Pattern OPEN_FILES = Pattern.compile("Max open files +([0-9]{1,18}) ");

  /** Unlimited where the system reports no limit. */
  public static DescriptorBudget ofThisNode() {
    try {
      // The management interface takes a tenth of a second to load.
      return new DescriptorBudget(Files.exists(LINUX_LIMITS) ? linuxLimit() : managedLimit());
    } catch (IOException | JMException unknown) {
      return new DescriptorBudget(Long.MAX_VALUE);
    }
  }

  private static long linuxLimit() throws IOException {
    Matcher line = OPEN_FILES.matcher(Files.readString(LINUX_LIMITS));
    return line.find() ? Long.parseLong(line.group(1)) : Long.MAX_VALUE;
  }

  private static long managedLimit() throws JMException {
    ObjectName system = new ObjectName(ManagementFactory.OPERATING_SYSTEM_MXBEAN_NAME);
    Object limit =
        ManagementFactory.getPlatformMBeanServer().getAttribute(system, "MaxFileDescriptorCount");
    return limit instanceof Long files && files > 0 ? files : Long.MAX_VALUE;
  }

  /** The configured number of client connections, or as many as the limit allows. */
  int clientConnections(int configured) {
    return (int) Math.min(configured, Math.max(limit / 2, limit - MAX_RESERVE));
  }

  /** How many connections to the leader each event loop may open for each lane of forwarding. */
  public int forwardingConnections(int eventLoops) {
    return (int)
        Math.max(
            1, Math.min(LeaderConnections.MAX_POOL_SIZE, limit / FORWARDING_SHARE / eventLoops));
  }

  /** How many waiting writes the node may forward. Each has its own connection to the leader. */
  int forwardedWaits(int clientConnections) {
    long lane = Math.max(1, limit / FORWARDING_SHARE);
    long spare = limit - clientConnections - Math.max(MAX_RESERVE, FORWARDING_LANES * lane);
    return (int) Math.min(Integer.MAX_VALUE, Math.max(lane, spare));
  }

  /** A one-line warning if the limit allows fewer connections than are configured. */
  public Optional<String> warning(Environment environment) throws InvalidVariableException {
    int configured = HttpVariables.configuredConnections(environment);
    int allowed = clientConnections(configured);
    return allowed == configured
        ? Optional.empty()
        : Optional.of(
            "MAX_CONNECTIONS is lowered to "
                + allowed
                + ", because this process may open only "
                + limit
                + " files; raise that limit with ulimit -n or LimitNOFILE");
  }
}
