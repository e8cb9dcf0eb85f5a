package io.quorate.http.forward;

import io.quorate.core.data.Membership;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Paths;
import io.quorate.http.exchange.Permission;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Query;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.QuorumRange;
import io.quorate.http.text.ValidationErrors;
import org.jspecify.annotations.Nullable;

/** Selects the lane of a client's request. */
final class LaneSelector {

  private LaneSelector() {}

  /**
   * @param members has the cluster's defaults; null if this node does not know them yet
   */
  static Lane select(Exchange exchange, @Nullable Membership members) {
    if (exchange.isWaitingWrite()) {
      return Lane.WAIT;
    }
    String path = exchange.target().path();
    if (path.equals(Paths.FIGURES)) {
      return Lane.STREAM;
    }
    Permission permission = exchange.match().permission();
    if (permission == Permission.ADMIN || permission == Permission.METRICS) {
      return Lane.CONTROL;
    }
    if (exchange.isWrite()) {
      return ofWrite(exchange.query(), members);
    }
    if (path.equals(Paths.CONVERGENCE)) {
      return Lane.CONVERGENCE;
    }
    return exchange.query().has(QueryParameter.MIN_VERSION) ? Lane.AWAITED_VERSION : Lane.READ;
  }

  static Lane ofWrite(Query query, @Nullable Membership members) {
    boolean namesZones = query.has(QueryParameter.ZONES);
    if (!namesZones && !query.has(QueryParameter.W)) {
      return Lane.DEFAULT_QUORUM;
    }
    if (members == null) {
      return Lane.ALL_FOLLOWERS;
    }
    int nodes = members.config().size();
    int defaultQuorum = members.writeQuorum();
    int defaultZones = members.zoning().settings().writeZones();
    // The minimum write quorum is the leader's to enforce.
    QuorumRange range = QuorumRange.of(nodes - 1, 0);
    ValidationErrors errors = new ValidationErrors();
    int quorum =
        Parameters.quorum(query.parameter(QueryParameter.W, errors), range, defaultQuorum, errors);
    int impliedZones = quorum == 0 ? 1 : defaultZones;
    int zones = namesZones ? Parameters.zones(query, nodes, errors) : impliedZones;
    if (errors.any()) {
      return Lane.ALL_FOLLOWERS; // the leader may know of more nodes, and accept the write
    }
    if (quorum > defaultQuorum || zones > defaultZones) {
      return quorum == range.followers()
          ? Lane.ALL_FOLLOWERS
          : new Lane(Lane.Kind.HIGH_QUORUM, quorum, zones);
    }
    return quorum < defaultQuorum || zones < defaultZones
        ? new Lane(Lane.Kind.LOW_QUORUM, quorum, zones)
        : Lane.DEFAULT_QUORUM;
  }
}
