package io.quorate.bench.publish;

import io.quorate.bench.results.Row;
import java.util.Arrays;
import java.util.List;

/** A table of the page. Its name in lower case is that of its block. */
@SuppressWarnings("ImmutableEnumChecker") // A List.of.
enum Section {
  APPLICATIONS(
      Row.YCSB_A,
      Row.YCSB_B,
      Row.ASYNC,
      Row.ONE_KEY,
      Row.COUNTER,
      Row.ALONE,
      Row.LOCK,
      Row.TRANSFER,
      Row.SCAN,
      Row.WATCH),
  ZOOKEEPER(Row.ZK_YCSB_A, Row.ZK_YCSB_B, Row.ZK_ASYNC, Row.ZK_ALONE, Row.ZK_LOCK, Row.ZK_TRANSFER),
  SCRIPTS(
      Row.TS_GET,
      Row.TS_PUT,
      Row.TS_GET_32,
      Row.TS_PUT_32,
      Row.TS_GET_LARGE,
      Row.TS_PUT_LARGE,
      Row.PY_GET,
      Row.PY_PUT,
      Row.PY_GET_32,
      Row.PY_PUT_32),
  LARGE(
      Row.LARGE_WAIT,
      Row.LARGE_MEMORY,
      Row.LARGE_RATE,
      Row.LARGE_FILL,
      Row.LARGE_RESTART,
      Row.LARGE_REFILL),
  COLD(Row.COLD_WRITES),
  FAILOVER(Row.FAILOVER_THREE, Row.FAILOVER_FIVE, Row.FAILOVER_FROZEN),
  KILLS(Row.FAILOVER, Row.FAILOVER_ETCD),
  DISTANT(Row.RTT_PUT_20, Row.RTT_ETCD_20, Row.RTT_PUT_200, Row.RTT_ETCD_200),
  HTTP(Row.GET_NGINX, Row.GET, Row.GET_PIPELINED, Row.PUT_BARE, Row.GET_TLS, Row.PUT_TLS),
  RESOURCES(
      Row.IDLE_PROCESSOR,
      Row.IDLE_MEMORY,
      Row.FOLLOWER_HEAP,
      Row.COLD_START,
      Row.RESTART_LOG,
      Row.RESTART_SNAPSHOT);

  private final List<Row> rows;

  Section(Row... rows) {
    this.rows = List.of(rows);
  }

  /** The rows of all sections. */
  static List<Row> allRows() {
    return Arrays.stream(values()).flatMap(section -> section.rows.stream()).toList();
  }

  List<Row> rows() {
    return rows;
  }
}
