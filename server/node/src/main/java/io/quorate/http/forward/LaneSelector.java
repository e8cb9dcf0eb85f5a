package io.quorate.http.forward;

import io.quorate.core.data.Membership;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Request;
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
    Request request = exchange.request();
    return switch (request.route().lanes()) {
      case READS ->
          request.query().has(QueryParameter.MIN_VERSION) && request.route().isForKeys()
              ? Lane.AWAITED_VERSION
              : Lane.READ;
      case WRITES -> request.isWaitingWrite() ? Lane.WAIT : ofWrite(request.query(), members);
      case CONVERGENCE -> Lane.CONVERGENCE;
      case STREAMS -> Lane.STREAM;
      case CONTROL -> Lane.CONTROL;
    };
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
