package example;

import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.client.CallReport;
import io.quorate.client.ClientListener;

record QuorateMetrics(MeterRegistry registry) implements ClientListener {
  @Override
  public void onCall(CallReport call) {
    String[] tags = {"kind", call.kind().name(), "outcome", call.outcome().name()};
    registry.timer("quorate.calls", tags).record(call.duration());
    registry.counter("quorate.attempts", tags).increment(call.attempts());
  }

  @Override
  public void onLeaderChange(String url, long epoch) {
    registry.counter("quorate.leader.changes").increment();
  }
}
