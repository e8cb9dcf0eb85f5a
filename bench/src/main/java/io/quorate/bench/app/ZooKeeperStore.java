package io.quorate.bench.app;

import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.OpResult.GetDataResult;
import org.apache.zookeeper.ZooKeeper;

/**
 * ZooKeeper's own client, and Curator for locks, with two sessions that all threads share. A read
 * waits for the earlier writes of its session, so reads have their own. They use no {@code sync},
 * and are not linearizable. Each key is a child of the root.
 */
final class ZooKeeperStore implements PipeliningClient, BatchClient, OptimisticClient {
  private static final int ANY_VERSION = -1;
  private static final int CONNECT_TIMEOUT_SECONDS = 60;

  private final CuratorFramework readSession;
  private final CuratorFramework writeSession;
  private final ZooKeeper reads;
  private final ZooKeeper writes;

  ZooKeeperStore(int port) {
    readSession = connect(port);
    writeSession = connect(port);
    reads = call(readSession.getZookeeperClient()::getZooKeeper);
    writes = call(writeSession.getZookeeperClient()::getZooKeeper);
  }

  private static CuratorFramework connect(int port) {
    CuratorFramework session =
        CuratorFrameworkFactory.builder()
            .connectString(LocalCluster.HOST + ":" + port)
            .ensembleTracker(false) // which could move the session from the leader to a follower
            .retryPolicy(new RetryNTimes(0, 0))
            .build();
    session.start();
    if (!call(() -> session.blockUntilConnected(CONNECT_TIMEOUT_SECONDS, TimeUnit.SECONDS))) {
      session.close();
      throw new IllegalStateException("ZooKeeper accepts no session");
    }
    return session;
  }

  @Override
  public void put(String key, byte[] value) {
    call(
        () -> {
          try {
            return writes.setData(path(key), value, ANY_VERSION);
          } catch (KeeperException.NoNodeException firstWrite) {
            return writeSession.create().orSetData().forPath(path(key), value);
          }
        });
  }

  @Override
  public byte[] get(String key) {
    return call(() -> reads.getData(path(key), false, null));
  }

  @Override
  public void putConcurrently(List<String> keys, byte[] value) {
    List<CompletableFuture<Code>> replies = keys.stream().map(key -> send(key, value)).toList();
    for (int at = 0; at < keys.size(); at++) {
      Code reply = replies.get(at).join();
      if (reply == Code.NONODE) {
        put(keys.get(at), value);
      } else if (reply != Code.OK) {
        throw new IllegalStateException(KeeperException.create(reply, path(keys.get(at))));
      }
    }
  }

  private CompletableFuture<Code> send(String key, byte[] value) {
    CompletableFuture<Code> reply = new CompletableFuture<>();
    writes.setData(
        path(key),
        value,
        ANY_VERSION,
        (code, path, context, stat) -> reply.complete(Code.get(code)),
        null);
    return reply;
  }

  @Override
  public void putBatch(List<String> keys, byte[] value) {
    List<Op> batch = keys.stream().map(key -> Op.setData(path(key), value, ANY_VERSION)).toList();
    if (!commit(batch, Code.NONODE)) {
      putConcurrently(keys, value); // creates the missing keys
    }
  }

  @Override
  public void withLock(String name, Runnable action) {
    InterProcessMutex lock = new InterProcessMutex(writeSession, path(name));
    call(
        () -> {
          lock.acquire();
          try {
            action.run();
          } finally {
            lock.release();
          }
          return lock;
        });
  }

  @Override
  public boolean tryTransfer(String from, String to) {
    List<OpResult> read =
        call(() -> reads.multi(List.of(Op.getData(path(from)), Op.getData(path(to)))));
    return commit(List.of(add(from, read.get(0), -1), add(to, read.get(1), 1)), Code.BADVERSION);
  }

  private static Op add(String account, OpResult read, int amount) {
    if (!(read instanceof GetDataResult balance)) {
      throw new IllegalStateException(account + " cannot be read");
    }
    return Op.setData(
        path(account), Decimal.add(balance.getData(), amount), balance.getStat().getVersion());
  }

  /** Applies all writes atomically. Returns false if they are refused with this code. */
  private boolean commit(List<Op> transaction, Code expectedRefusal) {
    return call(
        () -> {
          try {
            writes.multi(transaction);
            return true;
          } catch (KeeperException refusal) {
            if (refusal.code() != expectedRefusal) {
              throw refusal;
            }
            return false;
          }
        });
  }

  private static String path(String key) {
    return "/" + key.replace('/', ':');
  }

  private static <T> T call(Callable<T> request) {
    try {
      return request.call();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    } catch (Exception failure) {
      throw new IllegalStateException(failure);
    }
  }

  @Override
  public void close() {
    readSession.close();
    writeSession.close();
  }
}
