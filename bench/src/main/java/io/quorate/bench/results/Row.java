package io.quorate.bench.results;

import static io.quorate.bench.results.Target.atLeast;
import static io.quorate.bench.results.Target.atMost;
import static io.quorate.bench.tools.Tool.ETCD;
import static io.quorate.bench.tools.Tool.JCMD;
import static io.quorate.bench.tools.Tool.NGINX;
import static io.quorate.bench.tools.Tool.OPENSSL;
import static io.quorate.bench.tools.Tool.POSTGRES;
import static io.quorate.bench.tools.Tool.REDIS;
import static io.quorate.bench.tools.Tool.STRACE;
import static io.quorate.bench.tools.Tool.VALKEY;
import static io.quorate.bench.tools.Tool.WRK;

import io.quorate.bench.tools.Tool;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The rows of the table, in its order. */
@SuppressWarnings("ImmutableEnumChecker") // A record of an enum and numbers, and a List.of.
public enum Row {
  YCSB_A("YCSB A, 32 threads, Java clients / Valkey, `WAIT 1`", "", atLeast(1.5, 2), VALKEY),
  YCSB_B("YCSB B, 32 threads, Java clients / Valkey, `WAIT 1`", "", atLeast(1.2, 1.5), VALKEY),
  ASYNC("512 asynchronous puts, Java clients / Valkey, `WAIT 1`", "", atLeast(1, 1.3), VALKEY),
  YCSB_A_ETCD("YCSB A, 32 threads, Java clients / etcd", "", null, ETCD),
  YCSB_B_ETCD("YCSB B, 32 threads, Java clients / etcd", "", null, ETCD),
  ASYNC_ETCD("512 asynchronous puts, Java clients / etcd", "", null, ETCD),
  PUT_VALKEY(
      "PUT `w=3`, `FSYNC=always` / Valkey, `appendfsync always`, `WAIT 3`",
      "",
      atLeast(2.2, 3),
      VALKEY),
  PUT_VALKEY_ONE("the same with one client", "", atLeast(1.25, 1.6), VALKEY),
  PUT_TAIL("p99 / p50 of PUT `w=3`, `FSYNC=always`", "", atMost(4, 3), VALKEY),
  LARGE_WAIT(
      "longest wait of a write beside batches that fill a large store", "s", atMost(0.25, 0.05)),
  LARGE_MEMORY("resident memory of that store's leader / Valkey", "", atMost(2.5, 1.5), VALKEY),
  RTT_PUT_20("median write / round trip of 20 ms, worst of 1, 4 and 64 clients", "", null),
  RTT_PUT_200(
      "median write / round trip of 200 ms, worst of 1, 4 and 64 clients", "", atMost(1.15, 1.05)),
  RTT_ETCD_20(
      "median write / etcd at 20 ms, worst of 1, 4 and 64 clients", "", atMost(1, 0.95), ETCD),
  RTT_ETCD_200(
      "median write / etcd at 200 ms, worst of 1, 4 and 64 clients", "", atMost(1, 0.99), ETCD),
  RTT_SWEEP_20(
      "a sweep's median, real against injected 20 ms: largest difference", "%", atMost(5, 2)),
  RTT_SWEEP_200(
      "a sweep's median, real against injected 200 ms: largest difference", "%", atMost(5, 2)),
  RTT_FAILOVER(
      "failover / etcd at 200 ms, three nodes, the leader is killed", "", atMost(1.1, 0.9), ETCD),
  GET("GET / bare Netty", "", atLeast(0.93, 1.0), WRK),
  GET_PIPELINED("GET / bare Netty, pipelined 16 deep", "", atLeast(0.90, 1.2), WRK),
  GET_NGINX("GET / nginx `return 200`", "", atLeast(1.0, 1.15), WRK, NGINX),
  GET_LOOPS("GET with `EVENT_LOOPS=2` / with 1", "", atLeast(0.95, 1.0), WRK),
  GET_TLS("GET with TLS / without", "", atLeast(0.7, 0.85), WRK, OPENSSL),
  PUT_TLS("PUT `w=3` with TLS everywhere / without", "", atLeast(0.7, 0.85), WRK, OPENSSL),
  GET_TOKEN("GET with a token / without", "", atLeast(0.97, 1.0), WRK),
  HANDSHAKES("TLS handshakes", "1/s", null, WRK, OPENSSL),
  COLD_START_TLS("cold start to ready with TLS", "s", atMost(1.5, 0.7), OPENSSL),
  PUT_1("PUT `w=1` / Redis `SET`+`WAIT 1`", "", atLeast(1.3, 1.45), REDIS),
  PUT_3("PUT `w=3` / Redis `SET`+`WAIT 3`", "", atLeast(1.3, 1.45), REDIS),
  PUT_5("PUT `w=5` / Redis `SET`+`WAIT 5`", "", atLeast(1.15, 1.25), REDIS),
  PUT_PROCESSOR_1("CPU time of all servers for a PUT `w=1` / Redis", "", atMost(0.65, 0.5), REDIS),
  PUT_PROCESSOR_5("CPU time of all servers for a PUT `w=5` / Redis", "", atMost(0.75, 0.6), REDIS),
  PUT_PROCESSOR_THREADS_1(
      "CPU time for a PUT `w=1` / Redis, a client thread for each connection",
      "",
      atMost(0.65, 0.5),
      REDIS),
  PUT_PROCESSOR_THREADS_5(
      "CPU time for a PUT `w=5` / Redis, a client thread for each connection",
      "",
      atMost(0.75, 0.6),
      REDIS),
  PUT_BARE("PUT `w=1` / bare replicating Netty", "", atLeast(0.75, 0.9)),
  PUT_1_KIB("PUT `w=3` of 1 KiB / Redis `SET`+`WAIT 3`", "", atLeast(1.3, 1.6), REDIS),
  PUT_16_KIB("PUT `w=3` of 16 KiB / Redis `SET`+`WAIT 3`", "", atLeast(1.2, 1.6), REDIS),
  PUT_FRESH("PUT `w=1` in the first 5 s of six nodes / steady", "", atLeast(0.35, 0.6)),
  PUT_FRESH_IMAGE(
      "PUT `w=1` in the first 5 s / steady, Java and cache as in the image", "", atLeast(0.5, 0.8)),
  PUT_GET("PUT `w=1` / GET of the same node", "", null, WRK),
  PUT_ETCD("PUT `w=3` / etcd, five members", "", null, ETCD),
  PUT_LAG("PUT `w=3`, delay 0.1 to 1 ms / no delay, 256 connections", "", atLeast(0.4, 0.6), WRK),
  PUT_P99("p99 of PUT `w=1` at half of capacity, open loop", "ms", atMost(3, 2)),
  GET_CROWD("p99 of GET beside a crowd of connections / without", "", atMost(2, 1.2), WRK),
  PUT_CROWD("p99 of PUT `w=1` beside a crowd / without", "", atMost(2, 1.2), WRK),
  DELAY_MEDIAN("injected delay: median error", "µs", atMost(80, 30)),
  DELAY_P99("injected delay: p99 error", "µs", atMost(300, 150)),
  QUORUM_LATENCY(
      "quorum latency less prediction and p50 without delay, worst w", "µs", atMost(100, 60)),
  GET_BYTES("bytes allocated per GET", "B", atMost(800, 400)),
  PUT_BYTES("bytes allocated per PUT beyond the stored value", "B", atMost(2_000, 1_000)),
  SYSTEM_CALLS("system calls of the leader per PUT, 64 connections", "", atMost(8, 3), WRK, STRACE),
  IDLE_PROCESSOR("CPU use of an idle six-node cluster", "% of a core", atMost(5, 2)),
  IDLE_MEMORY("resident memory of an idle node", "MB", atMost(120, 100)),
  FOLLOWER_HEAP(
      "live heap of a follower per million 64-byte entries", "MB", atMost(260, 200), WRK, JCMD),
  FAILOVER("time without confirmed writes after `kill -9` of the leader", "s", atMost(3, 2.5)),
  FAILOVER_SHORT_LEASE("the same with `LEASE_MS=400`", "s", atMost(1, 0.7)),
  FAILOVER_ETCD("the same of etcd, five members", "s", null, ETCD),
  FAILOVER_THREE("failover / etcd, three nodes, the leader is killed", "", atMost(0.7, 0.5), ETCD),
  FAILOVER_FIVE(
      "failover / etcd, five nodes, the leader and a follower are killed",
      "",
      atMost(0.7, 0.5),
      ETCD),
  FAILOVER_FROZEN(
      "failover / etcd, three nodes, the leader freezes (SIGSTOP)", "", atMost(1.1, 0.9), ETCD),
  COLD_START("cold start to ready, one node alone", "s", atMost(1.5, 0.5)),
  PUT_FSYNC("PUT `w=3`, `FSYNC=always` / `never`, 256 connections", "", atLeast(0.4, 0.5), WRK),
  PUT_INTERVAL("PUT `w=3`, `FSYNC=always` / `interval:50ms`, 256 connections", "", null, WRK),
  PUT_ETCD_FSYNC("PUT `w=3`, `FSYNC=always` / etcd, five members", "", null, ETCD),
  PUT_POSTGRES(
      "PUT `w=3`, `FSYNC=always` / PostgreSQL, `ANY 1` of two standbys", "", null, WRK, POSTGRES),
  GET_LEASE("GET of a leader with a lease / in memory only", "", null, WRK),
  RESTART_LOG("restart after kill -9 per million 64-byte entries, log only", "s", null, WRK),
  RESTART_SNAPSHOT("restart after kill -9 per million 64-byte entries, snapshot", "s", null, WRK),
  DISK_LOG("data directory per million 64-byte entries, log only", "MB", null, WRK),
  DISK_SNAPSHOT("data directory per million 64-byte entries, snapshot", "MB", null, WRK),
  CATCH_UP("catch-up of a follower that was down", "entries/s", null, WRK),
  CATCH_UP_WIPED("catch-up of a follower whose disk was wiped", "entries/s", null, WRK);

  private final String title;
  private final String unit;
  private final @Nullable Target target;
  private final List<Tool> tools;

  Row(String title, String unit, @Nullable Target target, Tool... tools) {
    this.title = title;
    this.unit = unit;
    this.target = target;
    this.tools = List.of(tools);
  }

  /** What is measured, in Markdown. */
  public String title() {
    return title;
  }

  /** The unit of the figure; empty for a ratio or a count. */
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
