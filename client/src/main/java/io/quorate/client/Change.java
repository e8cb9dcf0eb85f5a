package io.quorate.client;

import java.util.Optional;

/**
 * A change of one key in a {@link PrefixCache}.
 *
 * @param previous the entry that the cache had before; empty if the key is new to the listener
 */
public record Change(Event event, Optional<KeyValue> previous) {}
