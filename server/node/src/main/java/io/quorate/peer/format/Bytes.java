package io.quorate.peer.format;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import io.quorate.core.data.AttributeCodec;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import io.quorate.core.data.ProcessIdentity;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The pieces from which messages between nodes are built. Big-endian. Every length is checked
 * against the bytes that are left before anything is allocated; a piece that does not fit causes a
 * {@link CorruptedFrameException}.
 *
 * <pre>
 *  text       u16 length | UTF-8
 *  leadership i64 epoch | i64 id
 *  process    i64 incarnation | i64 boot
 *  mutation   as documented in {@link MutationCodec}
 *  mutations  i32 count | mutation ...
 * </pre>
 */
public final class Bytes {

  /** The limit of epochs, versions and durations, so that arithmetic on them cannot overflow. */
  private static final long MAX_NUMBER = 1L << 61;

  private Bytes() {}

  /** Reads an epoch, a version or a duration. */
  public static long readNumber(ByteBuf in, String what) {
    long number = in.readLong();
    check(number >= 0 && number <= MAX_NUMBER, what, number);
    return number;
  }

  public static void writeText(ByteBuf out, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length > 0xffff) {
      throw new IllegalArgumentException("text of " + bytes.length + " bytes");
    }
    out.writeShort(bytes.length).writeBytes(bytes);
  }

  public static String readText(ByteBuf in) {
    int length = need(in, 2).readUnsignedShort();
    return need(in, length).readString(length, StandardCharsets.UTF_8);
  }

  /** Reads a text. Returns {@code known} if that is equal, to avoid an allocation. */
  static String readText(ByteBuf in, String known) {
    int begin = in.readerIndex();
    int length = need(in, 2).readUnsignedShort();
    if (length == known.length() && isNext(need(in, length), known)) {
      in.skipBytes(length);
      return known;
    }
    in.readerIndex(begin);
    return readText(in);
  }

  private static boolean isNext(ByteBuf in, String text) {
    for (int i = 0; i < text.length(); i++) {
      if (in.getByte(in.readerIndex() + i) != text.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  public static void writeLeadership(ByteBuf out, Leadership leadership) {
    out.writeLong(leadership.epoch()).writeLong(leadership.id());
  }

  public static Leadership readLeadership(ByteBuf in) {
    return readLeadership(in, Leadership.NONE);
  }

  /** Reads a leadership. Returns {@code known} if that is equal, to avoid an allocation. */
  static Leadership readLeadership(ByteBuf in, Leadership known) {
    need(in, 16);
    long epoch = readNumber(in, "epoch");
    long id = in.readLong();
    return epoch == known.epoch() && id == known.id() ? known : new Leadership(epoch, id);
  }

  public static void writeProcess(ByteBuf out, ProcessIdentity process) {
    out.writeLong(process.incarnation()).writeLong(process.boot());
  }

  public static ProcessIdentity readProcess(ByteBuf in) {
    return readProcess(in, ProcessIdentity.NONE);
  }

  /** Reads a process identity. Returns {@code known} if that is equal, to avoid an allocation. */
  static ProcessIdentity readProcess(ByteBuf in, ProcessIdentity known) {
    need(in, 16);
    long incarnation = in.readLong();
    long boot = in.readLong();
    return incarnation == known.incarnation() && boot == known.boot()
        ? known
        : new ProcessIdentity(incarnation, boot);
  }

  public static void writeMutations(ByteBuf out, List<Mutation> mutations) {
    out.writeInt(mutations.size());
    mutations.forEach(mutation -> writeMutation(out, mutation));
  }

  public static void writeMutation(ByteBuf out, Mutation mutation) {
    ByteBuffer bytes = ByteBuffer.allocate(MutationCodec.sizeBytes(mutation));
    MutationCodec.write(bytes, 0, mutation);
    out.writeBytes(bytes);
  }

  static List<Mutation> readMutations(ByteBuf in) {
    int count = need(in, 4).readInt();
    check(count >= 0 && count <= in.readableBytes() / MutationCodec.HEADER_BYTES, "count", count);
    List<Mutation> mutations = new ArrayList<>(count);
    int rest = 0;
    for (int i = 0; i < count; i++) {
      Mutation mutation = readMutation(in);
      int following = mutation.attributes().mutationsAfter();
      check(following == rest - 1 || rest == 0, "mutations that follow in a write", following);
      if (rest > 0) {
        Mutation previous = mutations.get(i - 1);
        check(mutation.epoch() == previous.epoch(), "epoch within a write", mutation.epoch());
        check(
            mutation.version() == previous.version() + 1,
            "version within a write",
            mutation.version());
      }
      rest = following;
      mutations.add(mutation);
    }
    check(rest == 0, "mutations that a write lacks", rest);
    return mutations;
  }

  private static Mutation readMutation(ByteBuf in) {
    need(in, MutationCodec.HEADER_BYTES);
    long epoch = readNumber(in, "epoch");
    long version = readNumber(in, "version");
    int keyField = in.readUnsignedShort();
    int keyLength = keyField & ~MutationCodec.WITH_ATTRIBUTES;
    int valueLength = in.readInt();
    check(epoch > 0, "epoch", epoch);
    check(version > 0, "version", version);
    check(keyLength > 0 && keyLength <= Key.MAX_BYTES, "key length", keyLength);
    check(valueLength >= -1, "value length", valueLength);
    Key key = new Key(readBytes(in, keyLength));
    byte[] value = valueLength < 0 ? null : readBytes(in, valueLength);
    return keyField == keyLength
        ? new Mutation(key, value, epoch, version)
        : new Mutation(key, value, epoch, version, readAttributes(in, key));
  }

  private static Attributes readAttributes(ByteBuf in, Key key) {
    int length = need(in, Short.BYTES).readUnsignedShort();
    int at = need(in, length).readerIndex();
    ByteBuffer bytes =
        in.nioBufferCount() == 1 ? in.internalNioBuffer(at, length) : in.nioBuffer(at, length);
    in.skipBytes(length);
    try {
      Attributes attributes = AttributeCodec.read(bytes, bytes.position(), length, key);
      checkQuorum(attributes.required());
      check(
          attributes.receipt() == null || attributes.mutationsAfter() == 0,
          "mutations that follow a receipt",
          attributes.mutationsAfter());
      return attributes;
    } catch (IllegalArgumentException malformed) {
      throw new CorruptedFrameException("replication format: attributes", malformed);
    }
  }

  static void checkQuorum(int quorum) {
    check(quorum >= 0 && quorum < Long.SIZE, "write quorum", quorum);
  }

  public static byte[] readBytes(ByteBuf in, int length) {
    need(in, length);
    byte[] bytes = new byte[length];
    in.readBytes(bytes);
    return bytes;
  }

  /** Throws when fewer than {@code bytes} are left. */
  public static ByteBuf need(ByteBuf in, long bytes) {
    check(in.readableBytes() >= bytes, "bytes left", in.readableBytes());
    return in;
  }

  public static void check(boolean holds, String what, long found) {
    if (!holds) {
      throw new CorruptedFrameException("replication format: " + what + " is " + found);
    }
  }

  /** Throws if there are trailing bytes. */
  public static void checkEnd(ByteBuf in) {
    check(!in.isReadable(), "bytes after the end", in.readableBytes());
  }
}
