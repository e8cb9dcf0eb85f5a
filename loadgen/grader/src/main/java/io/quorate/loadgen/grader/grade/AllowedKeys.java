package io.quorate.loadgen.grader.grade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys of a Compose file that need no trust, each with its reason. Any other key is refused.
 */
final class AllowedKeys {
  /** Would join or create an interface of the host by that name, so it is dropped. */
  private static final String BRIDGE_NAME = "com.docker.network.bridge.name";

  /** Limits and permissions. With {@code bind}, the kernel would ignore the type tmpfs. */
  private static final List<String> TMPFS_OPTIONS =
      List.of(
          "",
          "defaults",
          "size",
          "nr_inodes",
          "uid",
          "gid",
          "mode",
          "rw",
          "ro",
          "exec",
          "noexec",
          "nosuid",
          "nodev",
          "noatime");

  static final AllowedKeys SERVICE =
      new AllowedKeys(
          // What runs inside the container.
          keep("image", "platform", "command", "entrypoint", "working_dir", "environment"),
          // Who runs it, and how.
          keep("user", "group_add", "init", "tty", "stdin_open"),
          // When it starts and stops.
          keep("depends_on", "healthcheck", "restart", "scale", "stop_signal", "stop_grace_period"),
          // Its names. IsolatedFile turns container_name into an alias.
          keep("labels", "container_name", "hostname", "domainname", "mac_address"),
          // The project's own network.
          keep("networks", "links", "expose", "dns", "dns_opt", "dns_search", "extra_hosts"),
          // Docker accepts only those of the container's own namespaces.
          keep("sysctls"),
          // Limits that any machine can apply.
          keep("read_only", "cap_drop", "tmpfs", "ulimits", "shm_size"),
          // ContainerLimits lets a service lower its limits, but not raise them.
          keep("pids_limit", "mem_limit", "memswap_limit", "mem_swappiness"),
          // Docker refuses a reservation above the limit.
          drop("mem_reservation"),
          // Privileges checks what these contain.
          keep(
              "build",
              "volumes",
              "volumes_from",
              "secrets",
              "configs",
              "deploy",
              "post_start",
              "pre_stop"),
          // The grader's machine may have fewer CPUs, and throttling would distort the latencies.
          drop(
              "cpus",
              "cpuset",
              "cpu_count",
              "cpu_percent",
              "cpu_shares",
              "cpu_quota",
              "cpu_period"),
          // Limits that depend on the host's kernel or disks.
          drop("cpu_rt_period", "cpu_rt_runtime", "blkio_config", "storage_opt", "cgroup_parent"),
          // Hints to the host, which could favor the container over other processes.
          drop("oom_score_adj", "oom_kill_disable", "annotations", "isolation"),
          // The grader decides what starts, on which ports, and where its output goes.
          drop(
              "profiles",
              "pull_policy",
              "pull_refresh_after",
              "ports",
              "logging",
              "attach",
              "develop"),
          // Compose has merged these files, after ComposeFile has checked their paths.
          drop("env_file", "label_file", "extends"),
          // Namespaces that are not the host's.
          only("network_mode", "none", "bridge", "default", "service:"),
          only("ipc", "none", "private", "shareable", "service:"),
          only("pid", "service:"),
          only("cgroup", "private"),
          // Docker grants these by default. A hardened service adds them back after cap_drop.
          only(
              "cap_add",
              "AUDIT_WRITE",
              "CHOWN",
              "DAC_OVERRIDE",
              "FOWNER",
              "FSETID",
              "KILL",
              "MKNOD",
              "NET_BIND_SERVICE",
              "NET_RAW",
              "SETFCAP",
              "SETGID",
              "SETPCAP",
              "SETUID",
              "SYS_CHROOT"),
          // The default, or less.
          only("runtime", "runc"),
          only(
              "security_opt",
              "no-new-privileges",
              "no-new-privileges:true",
              "no-new-privileges=true"));

  static final AllowedKeys BUILD =
      new AllowedKeys(
          // Privileges checks their paths.
          keep("context", "dockerfile", "additional_contexts", "secrets"),
          // What is built.
          keep(
              "dockerfile_inline",
              "args",
              "target",
              "labels",
              "no_cache",
              "no_cache_filter",
              "pull"),
          // As for a service.
          keep("extra_hosts", "shm_size", "ulimits"),
          // These would share images or files with other projects.
          drop("tags", "cache_from", "cache_to"),
          // The image runs only on this machine.
          drop("platforms", "provenance", "sbom", "isolation"),
          // Not the host's network.
          only("network", "default", "none"));

  /** Of a command in {@code post_start} or {@code pre_stop}, which runs inside the container. */
  static final AllowedKeys HOOK =
      new AllowedKeys(keep("command", "user", "working_dir", "environment"));

  /** Of a network, volume, secret or config. */
  static final AllowedKeys RESOURCE =
      new AllowedKeys(
          // These affect only the project.
          keep("labels", "ipam", "attachable", "enable_ipv4", "enable_ipv6", "content"),
          // Privileges checks the path.
          keep("file"),
          // These would share the resource with other projects.
          drop("name", "external"),
          // An internal network cannot publish ports.
          drop("internal"),
          // Other drivers reach the host's devices.
          only("driver", "bridge", "local"),
          // A limit and a name. Apart from a tmpfs, other options can mount any folder of the host.
          only("driver_opts", "com.docker.network.driver.mtu", BRIDGE_NAME));

  /**
   * What happens to some keys.
   *
   * @param values the only ones allowed, or empty for any. One that ends in a colon is a prefix
   */
  private record Rule(List<String> keys, boolean dropped, List<String> values) {
    boolean allows(String given) {
      return values.isEmpty()
          || values.stream()
              .anyMatch(
                  value -> value.endsWith(":") ? given.startsWith(value) : given.equals(value));
    }
  }

  private final List<Rule> rules;

  private AllowedKeys(Rule... rules) {
    this.rules = List.of(rules);
  }

  private static Rule keep(String... keys) {
    return new Rule(List.of(keys), false, List.of());
  }

  private static Rule drop(String... keys) {
    return new Rule(List.of(keys), true, List.of());
  }

  private static Rule only(String key, String... values) {
    return new Rule(List.of(key), false, List.of(values));
  }

  boolean allows(String key, JsonNode value) {
    boolean requestsNothing =
        value.isNull()
            || (value.isBoolean() && !value.asBoolean())
            || (value.isArray() && value.isEmpty());
    List<String> given = value.isValueNode() ? List.of(value.asText()) : RunningPart.names(value);
    return requestsNothing
        || key.startsWith("x-")
        || (key.equals("driver_opts") && isTmpfs(value))
        || rules.stream()
            .anyMatch(rule -> rule.keys().contains(key) && given.stream().allMatch(rule::allows));
  }

  private static boolean isTmpfs(JsonNode options) {
    return List.of("type", "device", "o").containsAll(RunningPart.names(options))
        && options.path("type").asText().equals("tmpfs")
        && Stream.of(options.path("o").asText().split(",", -1))
            .allMatch(option -> TMPFS_OPTIONS.contains(option.split("=", 2)[0]));
  }

  /**
   * Removes the keys that the copy runs without. Extensions go too: {@code x-bake} can name files.
   */
  void removeDropped(JsonNode definition) {
    if (definition instanceof ObjectNode fields) {
      rules.stream().filter(Rule::dropped).forEach(rule -> fields.remove(rule.keys()));
      fields.properties().removeIf(field -> field.getKey().startsWith("x-"));
      if (fields.get("driver_opts") instanceof ObjectNode options) {
        options.remove(BRIDGE_NAME);
      }
    }
  }
}
