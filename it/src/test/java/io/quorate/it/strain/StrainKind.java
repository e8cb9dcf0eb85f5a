package io.quorate.it.strain;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * All strains, in the order in which a round starts them. A strain comes before those that could
 * keep it from taking effect: a catch-up needs confirmed writes, which a slow disk may prevent.
 */
enum StrainKind {
  MANY_DELETES(ManyDeletes::new),
  FULL_STORE(FullStore::new),
  STALLED_WATCHES(StalledWatches::new),
  BACKUPS(Backups::new),
  CATCH_UP_KILLS(CatchUpKills::new),
  LARGE_VALUES(LargeValues::new),
  FORWARDING(Forwarding::new),
  NEARLY_FULL_DISK(NearlyFullDisk::new),
  UNCONFIRMED_BURSTS(UnconfirmedBursts::new),
  NARROW_LINK(NarrowLink::new),
  STALLED_READERS(StalledReaders::new),
  SLOW_DISK(SlowDisk::new),
  HUNG_DISK(HungDisk::new);

  @SuppressWarnings("ImmutableEnumChecker") // a constructor has no state
  private final Function<Round, Strain> constructor;

  StrainKind(Function<Round, Strain> constructor) {
    this.constructor = constructor;
  }

  Strain create(Round round) {
    return constructor.apply(round);
  }

  /** The inverse of {@link #toString}. */
  static StrainKind parse(String name) {
    for (StrainKind kind : values()) {
      if (kind.toString().equals(name)) {
        return kind;
      }
    }
    throw new IllegalArgumentException(
        "quorate.strains: got '" + name + "', takes some of " + List.of(values()));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
