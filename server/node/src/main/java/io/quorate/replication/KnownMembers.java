package io.quorate.replication;

import io.quorate.core.data.Membership;
import io.quorate.peer.format.LeaderInfo;
import io.quorate.peer.link.FollowerLink;
import io.quorate.replication.api.KnownMember;
import io.quorate.replication.api.MemberDirectory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Adds names to the stored membership, which has only URLs. */
final class KnownMembers implements MemberDirectory {

  /** More than the members of the largest cluster. The least recently used name is dropped. */
  private static final int MAX_NAMES = 128;

  private final NodeDriver driver;

  /** By host and port, which stay the same when a cluster turns TLS on. Guarded by this. */
  private final Map<String, KnownMember> names = new LinkedHashMap<>(16, 0.75f, true);

  KnownMembers(NodeDriver driver) {
    this.driver = driver;
  }

  @Override
  public CompletionStage<List<KnownMember>> list() {
    return driver.onLoop(this::current);
  }

  @Override
  public synchronized void remember(KnownMember member) {
    names.put(Membership.name(member.url()), member);
    if (names.size() > MAX_NAMES) {
      names.remove(names.keySet().iterator().next());
    }
  }

  void rememberLeader(LeaderInfo leader) {
    String url = leader.address().peerUrl();
    if (url != null) {
      remember(new KnownMember(leader.id(), url, leader.url(), false));
    }
  }

  /** Remembers the peers that have responded to this leader or candidate. Runs on the loop. */
  void rememberPeers() {
    for (FollowerLink link : driver.links().current()) {
      if (link.advertiseUrl() != null) {
        remember(new KnownMember(link.nodeId(), link.url().toString(), link.advertiseUrl(), false));
      }
    }
  }

  /** The other member at this URL. */
  synchronized KnownMember at(String url) {
    KnownMember known = names.get(Membership.name(url));
    return known == null
        ? new KnownMember(Membership.name(url), url, null, false)
        : new KnownMember(known.id(), url, known.advertiseUrl(), false);
  }

  private List<KnownMember> current() {
    Membership stored = driver.core().state().membership();
    if (stored == null || stored.isRemoved()) {
      KnownMember.Standing standing =
          stored == null ? KnownMember.Standing.NONE : KnownMember.Standing.REMOVED;
      return List.of(self(driver.identity().nodeUrl(), standing));
    }
    rememberPeers();
    List<KnownMember> members = new ArrayList<>();
    for (int node = 0; node < stored.urls().size(); node++) {
      String url = stored.urls().get(node);
      if (node == stored.self()) {
        members.add(self(url, KnownMember.Standing.MEMBER));
      } else if (stored.config().isVoterOrLearner(node)) {
        members.add(at(url));
      }
    }
    return members;
  }

  private KnownMember self(String url, KnownMember.Standing standing) {
    return new KnownMember(
        driver.identity().id(),
        url,
        driver.identity().advertiseUrl(driver.core().state().membership()),
        true,
        standing);
  }
}
