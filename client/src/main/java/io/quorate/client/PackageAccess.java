package io.quorate.client;

import io.quorate.client.call.Access;
import io.quorate.client.call.Item;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Request;
import io.quorate.client.lock.LockCalls;
import io.quorate.client.lock.Releaser;
import io.quorate.client.lock.Validity;
import io.quorate.client.watch.Subscription;
import java.util.List;

/** This package's side of {@link Access}. */
final class PackageAccess extends Access {
  @Override
  public Item item(Operation operation) {
    return operation.item;
  }

  @Override
  public Request applyQuorum(Quorum quorum, Request request) {
    return quorum.applyTo(request);
  }

  @Override
  public KeyValue newEntry(JsonObject json) {
    return new KeyValue(json);
  }

  @Override
  public KeyValue newEntry(String key, byte[] value, Revision revision) {
    return new KeyValue(key, value, revision);
  }

  @Override
  public long sizeBytes(KeyValue entry) {
    return entry.sizeBytes();
  }

  @Override
  public BatchResult newBatchResult(List<Item> items, JsonObject response) {
    return new BatchResult(items, response);
  }

  @Override
  public Watch newWatch(Subscription subscription) {
    return new Watch(subscription);
  }

  @Override
  public FencedLock startLock(LockCalls calls, Revision acquired, Validity validity) {
    return new FencedLock(calls, acquired, validity).start();
  }

  @Override
  public Releaser releaser(FencedLock lock) {
    return lock.releaser();
  }

  @Override
  public Releaser releaser(Lease lease) {
    return lease.releaser();
  }

  @Override
  public void start(LeaderElection election) {
    election.start();
  }

  @Override
  public void stop(LeaderElection election) {
    election.stop();
  }
}
