package io.quorate.activity;

import io.quorate.core.data.Key;

/** A key, or the prefix of a listing, a watch or a delete. */
public record Subject(Key key, boolean prefix) {}
