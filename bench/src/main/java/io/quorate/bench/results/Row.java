package io.quorate.bench.results;

import static io.quorate.bench.results.Target.atLeast;
import static io.quorate.bench.results.Target.atMost;
import static io.quorate.bench.tools.Tool.ETCD;
import static io.quorate.bench.tools.Tool.JCMD;
import static io.quorate.bench.tools.Tool.NGINX;
import static io.quorate.bench.tools.Tool.NODE;
import static io.quorate.bench.tools.Tool.NPM;
import static io.quorate.bench.tools.Tool.OPENSSL;
import static io.quorate.bench.tools.Tool.PYTHON;
import static io.quorate.bench.tools.Tool.VALKEY;
import static io.quorate.bench.tools.Tool.WRK;

import io.quorate.bench.tools.Tool;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The rows of the table, in its order. */
@SuppressWarnings("ImmutableEnumChecker") // A record of an enum and numbers, and a List.of.
public enum Row {
  YCSB_A("YCSB A (half reads), 32 threads", "Valkey", "", atLeast(1.35, 2), VALKEY),
  YCSB_B("YCSB B (95 % reads), 32 threads", "Valkey", "", atLeast(1.25, 1.5), VALKEY),
  ASYNC("512 asynchronous puts", "Valkey", "", atLeast(1.5, 1.5), VALKEY),
  ONE_KEY("512 asynchronous puts of one key", "Valkey", "", atLeast(1, 1), VALKEY),
  COUNTER("one counter, 32 threads", "Valkey", "", atLeast(1.3, 1.3), VALKEY),
  ALONE("puts from one thread", "Valkey", "", atLeast(1.2, 1.2), VALKEY),
  LOCK("one lock, 32 threads", "etcd", "", atLeast(1.5, 1.5), ETCD),
  TRANSFER("transfers between accounts, 32 threads", "etcd", "", atLeast(3.5, 3.5), ETCD),
  SCAN("scans of 50 records, 8 threads", "etcd", "", atLeast(2, 2), ETCD),
  WATCH("puts that 100 watches see", "etcd", "", atLeast(2, 2), ETCD),
  ZK_YCSB_A(YCSB_A.subject, "ZooKeeper", "", null),
  ZK_YCSB_B(YCSB_B.subject, "ZooKeeper", "", null),
  ZK_ASYNC(ASYNC.subject, "ZooKeeper", "", null),
  ZK_ALONE(ALONE.subject, "ZooKeeper", "", null),
  ZK_LOCK(LOCK.subject, "ZooKeeper", "", null),
  ZK_TRANSFER(TRANSFER.subject, "ZooKeeper", "", null),
  TS_GET("TypeScript: get, one caller", "Valkey", "", atLeast(0.8, 1), VALKEY, NODE, NPM),
  TS_PUT("TypeScript: put, one caller", "Valkey", "", atLeast(0.9, 1), VALKEY, NODE, NPM),
  TS_GET_32("TypeScript: get, 32 callers", "Valkey", "", atLeast(0.5, 1), VALKEY, NODE, NPM),
  TS_PUT_32("TypeScript: put, 32 callers", "Valkey", "", atLeast(0.8, 1), VALKEY, NODE, NPM),
  TS_GET_LARGE(
      "TypeScript: get of 64 KiB, 8 callers", "Valkey", "", atLeast(0.7, 1), VALKEY, NODE, NPM),
  TS_PUT_LARGE(
      "TypeScript: put of 64 KiB, 8 callers", "Valkey", "", atLeast(0.8, 1), VALKEY, NODE, NPM),
  PY_GET("Python: get, one thread", "Valkey", "", atLeast(0.75, 1), VALKEY, PYTHON),
  PY_PUT("Python: put, one thread", "Valkey", "", atLeast(0.95, 1), VALKEY, PYTHON),
  PY_GET_32("Python: get, 32 asyncio tasks", "Valkey", "", atLeast(1, 1), VALKEY, PYTHON),
  PY_PUT_32("Python: put, 32 asyncio tasks", "Valkey", "", atLeast(1, 1), VALKEY, PYTHON),
  LARGE_WAIT("large store: longest wait of a write", "", "s", atMost(0.25, 0.05), VALKEY),
  LARGE_MEMORY("large store: resident memory of the leader", "", "MB", atMost(1_050, 700), VALKEY),
  LARGE_RATE("large store: write rate", "Valkey", "", atLeast(0.85, 1), VALKEY),
  LARGE_FILL("large store: fill", "Valkey", "", atMost(3, 1), VALKEY),
  LARGE_RESTART("large store: restart of a follower", "Valkey", "", atMost(1.5, 1), VALKEY),
  LARGE_REFILL("large store: refill of an empty follower", "Valkey", "", atMost(2, 1), VALKEY),
  COLD_WRITES("writes of six new nodes in their first 20 s", "Valkey", "", null, VALKEY),
  RTT_PUT_20("median write at a round trip of 20 ms", "the round trip", "", null),
  RTT_PUT_200("median write at a round trip of 200 ms", "the round trip", "", atMost(1.15, 1.05)),
  RTT_ETCD_20("median write at a round trip of 20 ms", "etcd", "", atMost(1, 0.95), ETCD),
  RTT_ETCD_200("median write at a round trip of 200 ms", "etcd", "", atMost(1, 0.99), ETCD),
  GET("GET", "bare Netty", "", atLeast(0.93, 1.0), WRK),
  GET_PIPELINED("GET, pipelined 16 deep", "bare Netty", "", atLeast(0.90, 1.2), WRK),
  GET_NGINX("GET", "nginx `return 200`", "", atLeast(1.0, 1.15), WRK, NGINX),
  PUT_BARE("PUT `w=1`", "bare replicating Netty", "", atLeast(0.75, 0.9)),
  GET_TLS("GET with TLS", "Quorate without TLS", "", atLeast(0.7, 0.85), OPENSSL),
  PUT_TLS("PUT `w=3` with TLS", "Quorate without TLS", "", atLeast(0.7, 0.85), OPENSSL),
  FAILOVER_THREE("failover: three nodes, leader killed", "etcd", "", atMost(0.7, 0.5), ETCD),
  FAILOVER_FIVE(
      "failover: five nodes, leader and follower killed", "etcd", "", atMost(0.7, 0.5), ETCD),
  FAILOVER_FROZEN("failover: three nodes, leader frozen", "etcd", "", atMost(1, 0.9), ETCD),
  FAILOVER("failover of six nodes, leader killed", "", "s", atMost(3, 2.5)),
  FAILOVER_ETCD("failover of five etcd members, leader killed", "", "s", null, ETCD),
  IDLE_PROCESSOR("CPU use of an idle six-node cluster", "", "% of a core", atMost(4, 2)),
  IDLE_MEMORY("resident memory of an idle node", "", "MB", atMost(120, 100)),
  FOLLOWER_HEAP(
      "live heap of a follower per million 64-byte entries", "", "MB", atMost(260, 200), WRK, JCMD),
  COLD_START("cold start to ready, one node alone", "", "s", atMost(1.5, 0.5)),
  RESTART_LOG("restart after kill -9 per million 64-byte entries, log only", "", "s", null, WRK),
  RESTART_SNAPSHOT(
      "restart after kill -9 per million 64-byte entries, snapshot", "", "s", null, WRK);

  private final String subject;
  private final String divisor;
  private final String unit;
  private final @Nullable Target target;
  private final List<Tool> tools;

  Row(String subject, String divisor, String unit, @Nullable Target target, Tool... tools) {
    this.subject = subject;
    this.divisor = divisor;
    this.unit = unit;
    this.target = target;
    this.tools = List.of(tools);
  }

  /** What is measured, in Markdown. */
  public String subject() {
    return subject;
  }

  /** The system by which the figure is divided, in Markdown; empty unless the figure is a ratio. */
  public String divisor() {
    return divisor;
  }

  /** The subject with its divisor. */
  public String title() {
    return divisor.isEmpty() ? subject : subject + " / " + divisor;
  }

  /** The unit of the figure; empty for a ratio. */
  public String unit() {
    return unit;
  }

  /** The target; null if the figure is only reported. */
  public @Nullable Target target() {
    return target;
  }

  /** The tools that the measurement needs. */
  public List<Tool> tools() {
    return tools;
  }

  /** The row's name for {@code --only}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
