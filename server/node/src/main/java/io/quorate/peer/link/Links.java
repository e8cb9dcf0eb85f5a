package io.quorate.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.quorate.access.Credentials;
import io.quorate.cluster.Failover;
import io.quorate.cluster.HttpUrl;
import io.quorate.cluster.Identity;
import io.quorate.cluster.Settings;
import io.quorate.core.Node;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.Probe;
import io.quorate.core.message.Pull;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.peer.connect.PeerConnector;
import io.quorate.peer.format.LeaderInfo;
import io.quorate.peer.format.ReplicationFormat;
import io.quorate.peer.format.ReplicationFormat.HeartbeatMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The links to all other nodes, open while this node is leader or candidate. The core sends through
 * them. Owned by the core's loop.
 */
public final class Links implements Outbox {

  /** Replaces a malformed URL in a membership from a peer. Such a member is never contacted. */
  private static final HttpUrl INVALID_URL = new HttpUrl("http", "malformed-url.invalid", 0, "");

  private final EventLoop loop;
  private final Class<? extends Channel> channelType;
  private final int connectionsPerLink;
  private final long timeoutNanos;
  private final SplittableRandom random;
  private final Identity identity;
  private final Credentials credentials;
  private final Failover failover;
  private final List<FollowerLink> links = new ArrayList<>();

  /** The URLs by which the core knows the other nodes. */
  private List<String> known = List.of();

  /** Each node's last reported id, so that a node that is down can be removed by id. */
  private final Map<HttpUrl, String> ids = new HashMap<>();

  /** Nodes that this one must not reach, for tests and demonstrations. */
  private final Set<HttpUrl> cut = new HashSet<>();

  private final PeerNames names = new PeerNames();

  private @Nullable Node core;
  private Settings settings;
  private Runnable onSent = () -> {};

  /** Schedules the batches of the current links; null if there are none. */
  private @Nullable FlushScheduler flushes;

  /**
   * @param credentials presented to other nodes
   * @param failover sent to other nodes, and adopted from them
   */
  public Links(
      EventLoop loop,
      Class<? extends Channel> channelType,
      Identity identity,
      Credentials credentials,
      Failover failover,
      int connectionsPerLink,
      long timeoutNanos,
      Settings settings,
      long seed) {
    this.loop = loop;
    this.channelType = channelType;
    this.identity = identity;
    this.credentials = credentials;
    this.failover = failover;
    this.connectionsPerLink = connectionsPerLink;
    this.timeoutNanos = timeoutNanos;
    this.settings = settings;
    this.random = new SplittableRandom(seed);
  }

  /**
   * Sets the core that these links serve. The core may not call them before.
   *
   * @param onSent called when a write has left for its first follower
   */
  public void serve(Node newCore, Runnable onSent) {
    this.onSent = onSent;
    core = newCore;
  }

  /** Whether a batch is filling, and no write could be confirmed sooner if the log did not wait. */
  public boolean isBatchFilling() {
    return flushes != null
        && flushes.isNewestWriteUnsent()
        && core().role() instanceof LeaderRole leading
        && leading.handle().writes().everyWriteNeedsAFollower();
  }

  private Node core() {
    return Objects.requireNonNull(core, "the links serve no core yet");
  }

  private LeaderHandle leader() {
    if (core().role() instanceof LeaderRole leading) {
      return leading.handle();
    }
    throw new IllegalStateException("this node does not lead");
  }

  private Membership members() {
    return Objects.requireNonNull(core().state().membership(), "no cluster is known");
  }

  @Override
  public void open(List<String> urls) {
    close();
    known = List.copyOf(urls);

    BatchEncoder encoder = new BatchEncoder(this::leader, loop);
    FlushScheduler turns = new FlushScheduler(loop, onSent);
    flushes = turns;
    SenderPriority priority = new SenderPriority();
    for (String text : urls) {
      HttpUrl url = HttpUrl.parse(text).map(this::withRequiredTls).orElse(INVALID_URL);
      links.add(
          new FollowerLink(
              links.size(),
              url,
              ids.getOrDefault(url, url.authority()),
              loop,
              core(),
              this::leader,
              newPool(url),
              encoder,
              new InjectedDelay(random.split(), settings.delayOf(links.size())),
              connectionsPerLink,
              turns,
              priority,
              failover,
              timeoutNanos));
      links.get(links.size() - 1).cut(cut.contains(url) || url.equals(INVALID_URL));
    }
  }

  private LinkPool newPool(HttpUrl url) {
    ClusterHeaders cluster = new ClusterHeaders(core(), url.toString());
    return new LinkPool(
        loop,
        new PeerConnector(loop, channelType, url, identity.clusterUrls(), credentials, timeoutNanos)
            ::connect,
        new RequestHeads(
            url.hostHeader(), credentials::authorization, cluster::full, cluster::brief));
  }

  /** Cuts or restores the current and future links to this URL. */
  public void cut(HttpUrl url, boolean nowCut) {
    if (nowCut) {
      cut.add(url);
    } else {
      cut.remove(url);
    }
    links.stream().filter(link -> link.url().equals(url)).forEach(link -> link.cut(nowCut));
  }

  @Override
  public void close() {
    List<FollowerLink> closed = List.copyOf(links);
    links.clear();
    flushes = null;
    closed.forEach(link -> ids.put(link.url(), link.nodeId()));
    closed.forEach(FollowerLink::close);
  }

  /** The current links, in the order of the followers. */
  public List<FollowerLink> current() {
    return List.copyOf(links);
  }

  /** Applies the settings to all current and future links. */
  public void change(Settings newSettings) {
    settings = newSettings;
    for (int follower = 0; follower < links.size(); follower++) {
      links.get(follower).delay().change(newSettings.delayOf(follower));
    }
  }

  /**
   * Fails overdue requests, sends pings, and refreshes addresses. Call this every few to tens of
   * milliseconds.
   */
  public void tick(long nowNanos) {
    names.tick(core().state().membership(), nowNanos);
    List.copyOf(links).forEach(link -> link.tick(nowNanos));
  }

  /** This process has not run for so long, and replies may be waiting in its sockets. */
  public void onPaused(long pausedNanos, long nowNanos) {
    links.forEach(link -> link.onPaused(pausedNanos, nowNanos));
  }

  @Override
  public void openSession(int follower, long session) {
    links.get(follower).openSession(session);
  }

  @Override
  public void disconnect(int follower) {
    links.get(follower).disconnect();
  }

  @Override
  public void heartbeat(int follower, long heartbeatNumber, Heartbeat heartbeat) {
    core().flow().setInjectedDelay(follower, links.get(follower).delay().maxNanos());
    long sentMillis = core().clusterMillis(System.nanoTime());
    links
        .get(follower)
        .heartbeat(
            heartbeatNumber,
            new HeartbeatMessage(heartbeat, leaderInfo(known.get(follower)), sentMillis));
  }

  /**
   * Polls a joining node. Completes empty once the node has responded, or with the reason why it
   * cannot join, at the latest at the deadline.
   */
  public CompletionStage<Optional<String>> probeJoiningNode(
      HttpUrl joiningUrl, @Nullable String replacedUrl, Probe request, long deadlineNanos) {
    HttpUrl url = withRequiredTls(joiningUrl);
    LinkPool pool = newPool(url);
    // Use this node's own index as the receiver's: no node keeps the leader info of a pre-vote.
    LeaderInfo own = leaderInfo(members().urls().get(members().self()));
    HeartbeatMessage probe = new HeartbeatMessage(request, own, 0);
    return new JoinProbe(
            loop,
            pool,
            () -> {
              ByteBuf body = ByteBufAllocator.DEFAULT.buffer();
              ReplicationFormat.writeHeartbeat(body, probe);
              return body;
            },
            reply -> core().operator().joinRejection(reply, replacedUrl, System.nanoTime()),
            deadlineNanos)
        .await();
  }

  private HttpUrl withRequiredTls(HttpUrl url) {
    return credentials.alwaysEncrypts() ? url.encrypted() : url;
  }

  /**
   * The leader info for the node at this URL, with that node's index in the cluster. This node has
   * an index, too, but no link.
   */
  private LeaderInfo leaderInfo(String url) {
    Membership members = members();
    return new LeaderInfo(
        identity.id(),
        identity.advertiseUrl(members),
        members
            .with(settings.writeQuorum(), settings.minDelayNanos(), settings.maxDelayNanos())
            .seenBy(url),
        failover.known(),
        members.self(),
        credentials.alwaysEncrypts());
  }

  @Override
  public void append(int follower, ProcessIdentity process, List<Mutation> write) {
    links.get(follower).append(process, write);
  }

  @Override
  public void snapshot(int follower, SnapshotChunk chunk) {
    links.get(follower).snapshot(chunk);
  }

  @Override
  public int maxChunksInFlight(int follower) {
    return links.get(follower).maxChunksInFlight();
  }

  @Override
  public void requestVote(int follower, long number, VoteRequest request) {
    links.get(follower).requestVote(number, request);
  }

  @Override
  public void pull(int follower, long number, Pull pull) {
    links.get(follower).pull(number, pull);
  }

  @Override
  public void timeoutNow(int follower, Leadership leadership) {
    links.get(follower).invite(leadership);
  }
}
