package io.quorate.http.keys.write;

import io.quorate.core.data.Plural;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.WriteResult;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.QuorumRange;

/**
 * Explains {@code w=majority} when a write lacks followers for it. Other stores count the leader
 * toward a majority, which here is {@code w=auto}.
 */
record MajorityAdvice(WriteResponder.ResponseFormat delegate, QuorumRange range)
    implements WriteResponder.ResponseFormat {

  /** This record and its range. */
  private static final long BYTES = 48;

  @Override
  public Response confirmed(WriteResult write) {
    return delegate.confirmed(write);
  }

  @Override
  public Problem refused(Refusal refusal, Exchange exchange) {
    Problem problem = delegate.refused(refusal, exchange);
    return refusal.kind() == Refusal.Kind.TOO_FEW_CONNECTED ? problem.advise(advice()) : problem;
  }

  @Override
  public Problem unconfirmed(WriteResult write) {
    Problem problem = delegate.unconfirmed(write);
    int acknowledgements = write.acknowledgements();
    boolean autoSuffices =
        acknowledgements >= range.automatic() && acknowledgements < write.writeQuorum();
    return autoSuffices ? problem.advise(advice()) : problem;
  }

  @Override
  public long formatBytes() {
    return BYTES + delegate.formatBytes();
  }

  private String advice() {
    return "w=majority means a majority of the followers, here "
        + range.majority()
        + " of "
        + range.followers()
        + ", while w=auto means a majority of the nodes, here the leader and "
        + Plural.of(range.automatic(), "follower");
  }
}
