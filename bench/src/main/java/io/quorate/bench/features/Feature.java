package io.quorate.bench.features;

import static io.quorate.bench.features.Effect.COMPARES;
import static io.quorate.bench.features.Effect.CREATES;
import static io.quorate.bench.features.Effect.DELETES;
import static io.quorate.bench.features.Effect.LEAVES_NOTHING;
import static io.quorate.bench.features.Effect.READS;
import static io.quorate.bench.features.Effect.REWRITES;

/** What is timed; docs/measuring.md describes each feature. */
enum Feature {
  GET(Scale.ONE_VALUE, READS),
  PUT(Scale.ONE_VALUE, CREATES),
  INCREMENT(Scale.CALLS, LEAVES_NOTHING),
  UPDATE(Scale.CALLS, REWRITES),
  LOCK(Scale.CALLS, CREATES),
  BATCH_GET(Scale.BATCH, READS),
  BATCH_PUT(Scale.BATCH, CREATES),
  TRANSACT(Scale.BATCH, REWRITES),
  REGISTER(Scale.BATCH, LEAVES_NOTHING),
  LIST_LARGE(Scale.LARGE_VALUES, READS),
  WATCH_LARGE(Scale.LARGE_VALUES, READS),
  LIST(Scale.KEYS, READS),
  COUNT(Scale.KEYS, READS),
  USAGE(Scale.KEYS, READS),
  WATCH(Scale.KEYS, READS),
  CACHE(Scale.KEYS, READS),
  CACHE_RANGE(Scale.KEYS, READS),
  HISTORY(Scale.KEYS, READS),
  EXPORT(Scale.KEYS, READS),
  BACKUP(Scale.KEYS, READS),
  VERIFY(Scale.KEYS, READS),
  RESTORE(Scale.KEYS, READS),
  BACKUP_FOLLOW(Scale.KEYS, LEAVES_NOTHING),
  GROUPS(Scale.KEYS, CREATES),
  IMPORT(Scale.KEYS, CREATES),
  DIFF(Scale.KEYS, COMPARES),
  PRUNE(Scale.KEYS, REWRITES),
  REVERT(Scale.KEYS, REWRITES),
  DELETE_PREFIX(Scale.KEYS, DELETES),
  EXPIRE(Scale.KEYS, LEAVES_NOTHING);

  final Scale scale;
  final Effect effect;

  Feature(Scale scale, Effect effect) {
    this.scale = scale;
    this.effect = effect;
  }
}
