package io.quorate.core.sim.checks;

import io.quorate.core.data.Leadership;
import io.quorate.core.election.Election;
import io.quorate.core.role.RoleState.CandidateRole;
import io.quorate.core.sim.world.SimNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps a {@link Ballot} for each election, and matches it with the operator's request. */
public final class Elections {

  private final Map<Leadership, Ballot> ballots = new HashMap<>();

  /** The promotions that have neither an outcome nor a ballot, oldest first. */
  private final List<Promotion> unmatched = new ArrayList<>();

  /** The promotions that have no outcome. */
  private final List<Promotion> pending = new ArrayList<>();

  private boolean anyPromotion;

  /** Called just before the node gets the request. */
  public Promotion onPromotion(SimNode node, boolean force) {
    var promotion = new Promotion(node, force);
    unmatched.add(promotion);
    pending.add(promotion);
    anyPromotion = true;
    return promotion;
  }

  public void onOutcome(Promotion promotion) {
    // A promotion can time out in the step in which its leadership begins.
    promotion.node.world().oracle.observeLeadership(promotion.node);
    unmatched.remove(promotion);
    pending.remove(promotion);
  }

  boolean hasOperatorPromoted() {
    return anyPromotion;
  }

  /** The candidate's election for this leadership. */
  public Ballot ballot(SimNode candidate, Leadership leadership) {
    return ballots.computeIfAbsent(
        leadership,
        first -> {
          Promotion cause =
              unmatched.stream()
                  .filter(each -> each.node == candidate && each.isProcessAlive())
                  .findFirst()
                  .orElse(null);
          unmatched.remove(cause);
          return new Ballot(candidate, leadership, cause);
        });
  }

  /** Called after each step of a node. A candidate may stop collecting votes long before a pull. */
  void observe(SimNode node) {
    pending.forEach(promotion -> promotion.observe(node));
    if (node.node().role() instanceof CandidateRole candidate
        && candidate.election().stage() == Election.Stage.PULLING) {
      Ballot ballot = ballots.get(node.node().state().votedFor());
      if (ballot != null && ballot.candidate == node) {
        ballot.close();
      }
    }
  }
}
