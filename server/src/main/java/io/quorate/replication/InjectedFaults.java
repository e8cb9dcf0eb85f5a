package io.quorate.replication;

import io.netty.channel.EventLoop;
import io.quorate.core.data.Key;
import io.quorate.core.store.FaultInjector;
import io.quorate.core.store.Store;
import io.quorate.replication.api.HttpUrl;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.link.Links;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Applies the faults that tests and the playground request, on the core's loop. */
record InjectedFaults(EventLoop loop, Store store, Links links) {

  CompletionStage<Void> cut(HttpUrl to, boolean cut) {
    return CompletableFuture.runAsync(() -> links.cut(to, cut), loop);
  }

  /** Corrupts a key's entry. Completes with false if there is none. */
  CompletionStage<Boolean> alter(Key key, NodeServices.Alteration alteration) {
    return CompletableFuture.supplyAsync(
        () ->
            switch (alteration) {
              case BYTE -> FaultInjector.flipByte(store, key);
              case VERSION -> FaultInjector.raiseVersion(store, key);
            },
        loop);
  }
}
