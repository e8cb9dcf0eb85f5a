package io.quorate.replication;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.quorate.core.LeaderFixture;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.Acknowledgement;
import io.quorate.core.message.Append;
import io.quorate.core.message.Holdings;
import io.quorate.core.message.Reply;
import io.quorate.core.message.Responder;
import io.quorate.jmh.Expect;
import io.quorate.jmh.LoopThreads;
import io.quorate.peer.format.Bytes;
import io.quorate.peer.format.ReplicationFormat;
import io.quorate.peer.format.ReplyFormat;
import io.quorate.peer.link.BatchEncoder;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * A batch of puts of 64 bytes between leader and follower, and the follower's reply: encoding and
 * decoding, without HTTP.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(
    value = 1,
    jvmArgsAppend = {
      LoopThreads.EXECUTOR,
      LoopThreads.EXECUTOR_CLASS,
      LoopThreads.NO_LEAK_DETECTION
    })
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class BatchBenchmark {

  private static final Leadership LEADERSHIP = new Leadership(1, 42);
  private static final ProcessIdentity PROCESS = new ProcessIdentity(1, 1);

  /** How many mutations the batch holds. */
  @Param({"1", "16", "256"})
  public int mutations;

  private final Leader leader = new LeaderFixture(1, (follower, process, write) -> {}).leader();
  private final BatchEncoder encoder = new BatchEncoder(() -> leader, Runnable::run);
  private List<Mutation> batch;
  private Reply reply;
  private ByteBuf encodedAppend;
  private ByteBuf encodedReply;

  /** Makes the messages, and checks that they are read as they were written. */
  @Setup
  public void make() {
    batch = PeerMessages.puts(1, mutations);
    for (Mutation mutation : batch) {
      leader
          .writes()
          .propose(
              new WriteRequest(
                  List.of(new Change(mutation.key(), mutation.value(), Condition.NONE, 0)),
                  null,
                  0,
                  /* skipsLog= */ true,
                  Long.MAX_VALUE,
                  new IgnoringWaiter(),
                  1,
                  null),
              0);
    }
    Expect.equal((long) mutations, leader.lastVersion());
    reply =
        new Acknowledgement(
            new Responder(PROCESS, Holdings.through(LEADERSHIP, mutations), LEADERSHIP, 0),
            new VersionRanges().add(1, mutations));
    encodedAppend = ByteBufAllocator.DEFAULT.directBuffer();
    ReplicationFormat.writeAppendHead(encodedAppend, new Append(LEADERSHIP, PROCESS, 0, 0, batch));
    Bytes.writeMutations(encodedAppend, batch);
    encodedReply = ByteBufAllocator.DEFAULT.directBuffer();
    ReplyFormat.write(encodedReply, new ReplyFormat.SentReply<>(reply, "f0:8080", 0, null, null));

    List<Mutation> read = decode().mutations();
    Expect.equal(mutations, read.size());
    Expect.equal((long) mutations, read.get(mutations - 1).version());
    Expect.equal(reply, decodeReply());
    ByteBuf written = ByteBufAllocator.DEFAULT.buffer();
    Bytes.writeMutations(written, batch);
    Expect.equal(written.readableBytes(), encode());
    written.release();
    Expect.equal(encodedReply.writerIndex(), encodeReply());
  }

  /** Releases the messages. */
  @TearDown
  public void release() {
    encodedAppend.release();
    encodedReply.release();
  }

  /**
   * The leader writes the mutations of a batch, which it encoded when it assigned their versions.
   */
  @Benchmark
  public int encode() {
    ByteBuf encoded = ByteBufAllocator.DEFAULT.buffer(encodedAppend.writerIndex());
    encoder.encode(batch, encoded);
    int bytes = encoded.readableBytes();
    encoded.release();
    return bytes;
  }

  /** The follower decodes it. */
  @Benchmark
  public Append decode() {
    return ReplicationFormat.readAppend(encodedAppend.readerIndex(0));
  }

  /** The follower encodes its reply. */
  @Benchmark
  public int encodeReply() {
    ByteBuf encoded = ByteBufAllocator.DEFAULT.buffer();
    ReplyFormat.write(encoded, new ReplyFormat.SentReply<>(reply, "f0:8080", 0, null, null));
    int bytes = encoded.readableBytes();
    encoded.release();
    return bytes;
  }

  /** The leader decodes it. */
  @Benchmark
  public Reply decodeReply() {
    return ReplyFormat.read(encodedReply.readerIndex(0), ReplyFormat.Kind.APPEND, ReplyFormat.NONE)
        .reply();
  }

  /** Nobody waits for the writes that fill the backlog; each must get its version. */
  private static final class IgnoringWaiter implements Waiter {
    @Override
    public void completed(WriteResult write, Outcome outcome) {}

    @Override
    public void refused(Refusal refusal) {
      throw new IllegalStateException(refusal.toString());
    }
  }
}
