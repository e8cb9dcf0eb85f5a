package io.quorate.bench.app;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.Vector;
import site.ycsb.ByteArrayByteIterator;
import site.ycsb.ByteIterator;
import site.ycsb.DB;
import site.ycsb.Status;
import site.ycsb.WorkloadException;
import site.ycsb.measurements.Measurements;
import site.ycsb.workloads.CoreWorkload;

/** YCSB's core workload on a store: reads and updates of Zipfian keys with one field each. */
final class Ycsb extends DB {
  static final int RECORDS = 8_000;

  private static final String FIELD = "field0";

  private final StoreClient store;
  private final CoreWorkload workload;

  Ycsb(StoreClient store, double readShare) throws WorkloadException {
    this.store = store;
    Properties settings = new Properties();
    settings.setProperty("recordcount", Integer.toString(RECORDS));
    settings.setProperty("operationcount", "0");
    settings.setProperty("fieldcount", "1");
    settings.setProperty("fieldlength", "1000");
    settings.setProperty("requestdistribution", "zipfian");
    settings.setProperty("readproportion", Double.toString(readShare));
    settings.setProperty("updateproportion", Double.toString(1 - readShare));
    Measurements.setProperties(settings); // must precede the first workload
    workload = new CoreWorkload();
    workload.init(settings);
  }

  void insertNextRecord() {
    workload.doInsert(this, null);
  }

  void runOperation() {
    workload.doTransaction(this, null);
  }

  @Override
  public Status read(
      String table, String key, Set<String> fields, Map<String, ByteIterator> result) {
    result.put(FIELD, new ByteArrayByteIterator(store.get(key)));
    return Status.OK;
  }

  @Override
  public Status update(String table, String key, Map<String, ByteIterator> values) {
    store.put(key, Objects.requireNonNull(values.get(FIELD)).toArray());
    return Status.OK;
  }

  @Override
  public Status insert(String table, String key, Map<String, ByteIterator> values) {
    return update(table, key, values);
  }

  @Override
  @SuppressWarnings("NonApiType") // YCSB defines the signature.
  public Status scan(
      String table,
      String first,
      int count,
      Set<String> fields,
      Vector<HashMap<String, ByteIterator>> result) {
    throw new UnsupportedOperationException("workloads A and B do not scan");
  }

  @Override
  public Status delete(String table, String key) {
    throw new UnsupportedOperationException("workloads A and B do not delete");
  }
}
