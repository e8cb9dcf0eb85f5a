package io.quorate.http;

import io.quorate.replication.api.KnownMember;
import io.quorate.replication.api.MemberDirectory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** A list of members that a test fills. The first is the node itself. */
public final class TestMembers implements MemberDirectory {

  private final List<KnownMember> members =
      new CopyOnWriteArrayList<>(List.of(new KnownMember("n0", "http://n0", "http://n0", true)));

  /** Adds a member on loopback whose names are not known yet. */
  public void add(int port) {
    members.add(new KnownMember("unnamed", "http://127.0.0.1:" + port, null, false));
  }

  @Override
  public CompletionStage<List<KnownMember>> list() {
    return CompletableFuture.completedFuture(List.copyOf(members));
  }

  @Override
  public void remember(KnownMember member) {
    members.replaceAll(known -> known.url().equals(member.url()) ? member : known);
  }
}
