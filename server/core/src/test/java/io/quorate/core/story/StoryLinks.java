package io.quorate.core.story;

import io.quorate.core.ClusterIdGuard;
import io.quorate.core.Cores;
import io.quorate.core.NoOpOutbox;
import io.quorate.core.Node;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.core.message.Append;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Pull;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteReply;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.story.Network.Message;
import io.quorate.core.view.LeaderAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The outbox of one process, which describes each request and sends it over the story's network.
 */
final class StoryLinks extends NoOpOutbox {

  private final StoryNode owner;
  private final Story story;
  private List<StoryNode> peers = List.of();
  private long[] sessions = {};

  StoryLinks(StoryNode owner, Story story) {
    this.owner = owner;
    this.story = story;
  }

  @Override
  public void open(List<String> urls) {
    peers = urls.stream().map(url -> story.node(url.substring(Story.SCHEME.length()))).toList();
    sessions = new long[urls.size()];
    Arrays.fill(sessions, 1);
  }

  @Override
  public void close() {
    sessions = new long[0];
  }

  @Override
  public void openSession(int peer, long session) {
    sessions[peer] = session;
  }

  /**
   * Sends a request.
   *
   * @param text describes the request
   * @param handler runs at the target when the request arrives
   * @param describeReply describes the reply
   * @param onReply runs in this process when the reply arrives
   */
  private <T> void send(
      int peer,
      String text,
      BiConsumer<Node, Consumer<T>> handler,
      Function<T, String> describeReply,
      Consumer<T> onReply) {
    StoryNode target = peers.get(peer);
    Node process = owner.node();
    long[] opened = sessions;
    long session = sessions[peer];
    Membership members = Objects.requireNonNull(process.state().membership());
    ClusterHeader sender = requestHeader(peer);
    Runnable lost =
        () -> {
          if (owner.isRunning(process) && opened == sessions && session == sessions[peer]) {
            owner.run(() -> process.peers().onRequestFailed(peer, session, story.nowNanos()));
          }
        };
    Consumer<T> respond =
        reply -> {
          long sentMillis = target.node().clusterMillis(story.nowNanos());
          ClusterHeader responder = target.node().guard().responseHeader();
          Runnable arrives =
              () -> {
                if (owner.isRunning(process) && opened == sessions) {
                  if (reply instanceof Reply response) {
                    if (process.guard().checkResponse(peer, responder, response) != null) {
                      lost.run();
                      return;
                    }
                    process.peers().onClusterTime(response, sentMillis, story.nowNanos());
                  }
                  owner.run(() -> onReply.accept(reply));
                }
              };
          story.network.send(
              new Message(target.name, owner.name, describeReply.apply(reply), arrives, lost));
        };
    Runnable handle =
        () -> {
          String conflict = conflict(target.node().guard(), sender, members);
          if (conflict == null) {
            handler.accept(target.node(), respond);
          } else {
            story.network.send(new Message(target.name, owner.name, conflict, lost, lost));
          }
        };
    Runnable arrives = () -> target.run(handle);
    story.network.send(new Message(owner.name, target.name, text, arrives, lost));
  }

  private @Nullable String conflict(
      ClusterIdGuard guard, ClusterHeader sender, Membership members) {
    String conflict = guard.checkRequest(sender);
    return conflict != null ? conflict : guard.checkMembership(sender, members, story.nowNanos());
  }

  private ClusterHeader requestHeader(int peer) {
    String to = story.namesReceivers ? Story.SCHEME + peers.get(peer).name : "";
    return owner.node().guard().requestHeader(to, story.nowNanos());
  }

  @Override
  public void heartbeat(int peer, long number, Heartbeat heartbeat) {
    String url = Story.SCHEME + owner.name;
    Membership members =
        Objects.requireNonNull(owner.node().state().membership())
            .seenBy(Story.SCHEME + peers.get(peer).name);
    long sentMillis = owner.node().clusterMillis(story.nowNanos());
    ClusterHeader sender = requestHeader(peer);
    this.<HeartbeatReply>send(
        peer,
        Wording.of(heartbeat),
        (to, respond) -> {
          to.peers()
              .onHeartbeat(
                  heartbeat,
                  new LeaderAddress(owner.name, url),
                  members,
                  respond,
                  story.nowNanos());
          to.peers().onClusterTime(heartbeat.leadership(), sentMillis, story.nowNanos());
          to.guard().onHeartbeat(sender, heartbeat.leadership());
        },
        Wording::heartbeatReply,
        reply -> owner.node().peers().onHeartbeatReply(peer, number, reply, story.nowNanos()));
  }

  @Override
  public void append(int peer, ProcessIdentity process, List<Mutation> write) {
    if (story.hasNarrowLinks.test(owner.name)) {
      return;
    }
    Append append = Cores.leaderOf(owner.node()).replicator().newAppendRequest(process, write);
    this.<Reply>send(
        peer,
        "append " + Wording.of(write),
        (to, respond) -> {
          to.peers().onAppend(append, respond, story.nowNanos());
          Wording.skipped(write, to.state()).forEach(peers.get(peer)::print);
        },
        Wording::acknowledged,
        reply -> owner.node().peers().onAppendReply(peer, reply, story.nowNanos()));
  }

  @Override
  public void snapshot(int peer, SnapshotChunk chunk) {
    this.<Reply>send(
        peer,
        Wording.of(chunk),
        (to, respond) -> to.peers().onSnapshot(chunk, respond, story.nowNanos()),
        reply -> Wording.of(reply, "snapshot accepted"),
        reply -> owner.node().peers().onSnapshotReply(peer, chunk, reply, story.nowNanos()));
  }

  @Override
  public void requestVote(int peer, long number, VoteRequest request) {
    this.<VoteReply>send(
        peer,
        "vote request for epoch " + request.proposed().epoch(),
        (to, respond) -> to.peers().onVoteRequest(request, respond, story.nowNanos()),
        reply -> Wording.of(reply, "votes in epoch " + request.proposed().epoch()),
        reply -> owner.node().peers().onVoteReply(peer, number, reply, story.nowNanos()));
  }

  @Override
  public void pull(int peer, long number, Pull pull) {
    this.<@Nullable SnapshotChunk>send(
        peer,
        "pull versions above " + pull.since(),
        (to, respond) -> to.peers().onPull(pull, respond, story.nowNanos()),
        Wording::of,
        chunk -> owner.node().peers().onPullReply(peer, number, chunk, story.nowNanos()));
  }

  @Override
  public void timeoutNow(int peer, Leadership from) {
    this.<Reply>send(
        peer,
        "leadership transfer",
        (to, respond) -> to.peers().onTimeoutNow(from, respond, story.nowNanos()),
        reply -> Wording.of(reply, "election started"),
        reply -> owner.node().peers().onTimeoutNowReply(reply, story.nowNanos()));
  }
}
