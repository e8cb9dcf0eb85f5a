package io.quorate.core.compare;

import io.quorate.core.data.Key;
import java.util.Map;
import java.util.Optional;

/**
 * A key that is not the same on all nodes.
 *
 * @param held what each node holds, where the leader is node 0 and follower f is node f + 1. A node
 *     is absent if it was not compared, or if a write may explain what it holds
 */
public record Difference(Key key, Map<Integer, Optional<Fingerprint>> held) {}
