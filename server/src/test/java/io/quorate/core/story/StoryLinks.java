package io.quorate.core.story;

import io.quorate.core.ClusterGuard;
import io.quorate.core.Cores;
import io.quorate.core.follower.LeaderAddress;
import io.quorate.core.Node;
import io.quorate.core.Nowhere;
import io.quorate.core.data.Append;
import io.quorate.core.data.VoteRequest;
import io.quorate.core.data.Heartbeat;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Pull;
import io.quorate.core.data.Reply;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.core.story.Network.Message;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The links of one process: puts what it asks others into words, and on the network. */
final class StoryLinks extends Nowhere {

  private final StoryNode home;
  private final Story story;
  private List<StoryNode> peers = List.of();
  private long[] sessions = {};

  StoryLinks(StoryNode home, Story story) {
    this.home = home;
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
   * @param words what it says
   * @param ask hands it to the node that it is for
   * @param said what the reply says
   * @param hear hands the reply to this process
   */
  private <T> void send(
      int peer,
      String words,
      BiConsumer<Node, Consumer<T>> ask,
      Function<T, String> said,
      Consumer<T> hear) {
    StoryNode target = peers.get(peer);
    Node process = home.node();
    long[] opened = sessions;
    long session = sessions[peer];
    Membership members = Objects.requireNonNull(process.state().membership());
    ClusterHeader sender = requestHeader(peer);
    Runnable lost =
        () -> {
          if (home.isRunning(process) && opened == sessions && session == sessions[peer]) {
            home.run(() -> process.onLost(peer, session, story.nowNanos()));
          }
        };
    Consumer<T> answer =
        reply -> {
          long sentMillis = target.node().clusterMillis(story.nowNanos());
          ClusterHeader responder =
              story.withoutHeaders.test(target.name)
                  ? null
                  : target.node().guard().responseHeader();
          Runnable arrives =
              () -> {
                if (home.isRunning(process) && opened == sessions) {
                  if (reply instanceof Reply response) {
                    if (!story.withoutHeaders.test(home.name)
                        && process.guard().checkResponse(peer, responder, response) != null) {
                      lost.run();
                      return;
                    }
                    process.onTime(response, sentMillis, story.nowNanos());
                  }
                  home.run(() -> hear.accept(reply));
                }
              };
          story.network.send(new Message(target.name, home.name, said.apply(reply), arrives, lost));
        };
    Runnable handle =
        () -> {
          String conflict =
              story.withoutHeaders.test(target.name)
                  ? null
                  : conflict(target.node().guard(), sender, members);
          if (conflict == null) {
            ask.accept(target.node(), answer);
          } else {
            story.network.send(new Message(target.name, home.name, conflict, lost, lost));
          }
        };
    Runnable arrives = () -> target.run(handle);
    story.network.send(new Message(home.name, target.name, words, arrives, lost));
  }

  private static @Nullable String conflict(
      ClusterGuard guard, @Nullable ClusterHeader sender, Membership members) {
    String conflict = guard.checkRequest(sender);
    return conflict != null ? conflict : guard.checkList(sender, members);
  }

  private @Nullable ClusterHeader requestHeader(int peer) {
    String to = story.namesReceivers ? Story.SCHEME + peers.get(peer).name : "";
    return story.withoutHeaders.test(home.name)
        ? null
        : home.node().guard().requestHeader(to, story.nowNanos());
  }

  @Override
  public void heartbeat(int peer, long number, Heartbeat heartbeat) {
    String url = Story.SCHEME + home.name;
    Membership members =
        Objects.requireNonNull(home.node().state().membership())
            .seenBy(Story.SCHEME + peers.get(peer).name);
    long sentMillis = home.node().clusterMillis(story.nowNanos());
    ClusterHeader sender = requestHeader(peer);
    this.<Reply>send(
        peer,
        Wording.of(heartbeat),
        (to, answer) -> {
          to.onHeartbeat(
              heartbeat, new LeaderAddress(home.name, url), members, answer, story.nowNanos());
          to.onTime(heartbeat.leadership(), sentMillis, story.nowNanos());
          to.guard().onHeartbeat(sender, heartbeat.leadership());
        },
        Wording::standing,
        reply -> home.node().onHeartbeatReply(peer, number, reply, story.nowNanos()));
  }

  @Override
  public void append(int peer, ProcessIdentity process, List<Mutation> write) {
    Append append = Cores.leading(home.node()).append(process, write);
    this.<Reply>send(
        peer,
        "append " + Wording.of(write),
        (to, answer) -> {
          to.onAppend(append, answer, story.nowNanos());
          Wording.skipped(write, to.state()).forEach(peers.get(peer)::tell);
        },
        Wording::acknowledged,
        reply -> home.node().onAppendReply(peer, reply, story.nowNanos()));
  }

  @Override
  public void snapshot(int peer, SnapshotChunk chunk) {
    this.<Reply>send(
        peer,
        Wording.of(chunk),
        (to, answer) -> to.onSnapshot(chunk, answer, story.nowNanos()),
        reply -> Wording.of(reply, "took it"),
        reply -> home.node().onSnapshotReply(peer, chunk, reply, story.nowNanos()));
  }

  @Override
  public void requestVote(int peer, long number, VoteRequest request) {
    this.<Reply>send(
        peer,
        "asks for epoch " + request.candidate().epoch(),
        (to, answer) -> to.onVoteRequest(request, answer, story.nowNanos()),
        reply -> Wording.of(reply, "grants epoch " + request.candidate().epoch()),
        reply -> home.node().onVoteReply(peer, number, reply, story.nowNanos()));
  }

  @Override
  public void pull(int peer, long number, Pull pull) {
    this.<@Nullable SnapshotChunk>send(
        peer,
        "asks for all above " + pull.since(),
        (to, answer) -> to.onPull(pull, answer, story.nowNanos()),
        Wording::of,
        chunk -> home.node().onPulled(peer, number, chunk, story.nowNanos()));
  }

  @Override
  public void invite(int peer, Leadership from) {
    this.<Reply>send(
        peer,
        "invites it to lead",
        (to, answer) -> to.onInvite(from, answer, story.nowNanos()),
        reply -> Wording.of(reply, "asks to lead"),
        reply -> home.node().onInviteReply(reply, story.nowNanos()));
  }
}
