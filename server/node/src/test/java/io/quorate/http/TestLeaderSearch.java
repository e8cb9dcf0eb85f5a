package io.quorate.http;

import io.quorate.core.view.LeaderAddress;
import io.quorate.replication.api.LeaderSearch;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** A stub that finds the leader that the test sets. */
public final class TestLeaderSearch implements LeaderSearch {

  public volatile Optional<LeaderAddress> found =
      Optional.of(new LeaderAddress("http://leader:8080", "http://127.0.0.1:8080"));

  public volatile boolean promising;

  /** The recorded calls of {@link #await}, and its stubbed result. */
  public final List<Long> awaited = new CopyOnWriteArrayList<>();

  public final CompletableFuture<Optional<LeaderAddress>> next = new CompletableFuture<>();

  /** Makes a leader known that advertises this URL. */
  public void setLeader(String url) {
    found = Optional.of(new LeaderAddress(url, url));
  }

  @Override
  public Optional<LeaderAddress> found() {
    return found;
  }

  @Override
  public boolean expectsLeader() {
    return promising;
  }

  @Override
  public CompletionStage<Optional<LeaderAddress>> await(long timeoutNanos) {
    awaited.add(timeoutNanos);
    return next;
  }
}
