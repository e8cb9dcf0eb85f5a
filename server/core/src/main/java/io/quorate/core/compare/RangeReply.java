package io.quorate.core.compare;

import io.quorate.core.data.Key;
import io.quorate.core.data.ProcessIdentity;
import java.util.BitSet;
import java.util.List;

/**
 * A follower's reply to a {@link RangeRequest}.
 *
 * @param appliedVersion as it was before the follower read the range
 * @param end below the end of the range if the follower has too many keys there
 * @param buckets those whose sums differ from the leader's
 * @param entries the follower's live keys in those buckets
 */
public record RangeReply(
    ProcessIdentity process,
    long appliedVersion,
    Key end,
    Digest digest,
    BitSet buckets,
    List<Fingerprint> entries) {}
