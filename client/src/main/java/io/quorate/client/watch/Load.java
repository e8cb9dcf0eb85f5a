package io.quorate.client.watch;

import io.quorate.client.KeyValue;
import io.quorate.client.Page;
import io.quorate.client.Revision;
import io.quorate.client.UnavailableException;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The result of a listing. Its pages show different moments, and each may reflect writes after its
 * revision, even deletes, which leave no trace. But none reflects a write after the leader's last
 * version. So the entries are exact once all events from the start through that version are applied
 * to them.
 *
 * @param start the revision after which to watch
 * @param leader its position after the last page
 * @param singlePage whether the listed entries show one moment
 */
record Load(
    NavigableMap<String, KeyValue> entries,
    Revision start,
    LeaderPositions.Position leader,
    boolean singlePage) {

  private static final int MAX_LISTINGS = 3;

  /**
   * Lists the keys under one leader, since the next may lack writes that a page has shown.
   *
   * @param pages returns the page that follows a key
   */
  static Load read(Function<String, Page> pages, LeaderPositions leaders) {
    LeaderPositions.Position before = leaders.earlier();
    for (int listings = 0; listings < MAX_LISTINGS; listings++) {
      Load load = list(pages, leaders);
      if (load.leader().hasSameLeader(before)) {
        return load;
      }
      before = load.leader();
    }
    throw new UnavailableException("the leader changes faster than the keys can be loaded");
  }

  private static Load list(Function<String, Page> pages, LeaderPositions leaders) {
    NavigableMap<String, KeyValue> entries = new TreeMap<>(KeyRange.ORDER);
    Page first = pages.apply("");
    Page page = first;
    while (true) {
      page.entries().forEach(entry -> entries.put(entry.key(), entry));
      if (page.next().isEmpty()) {
        return new Load(entries, first.revision(), leaders.now(), first.next().isEmpty());
      }
      page = pages.apply(page.next().get());
    }
  }

  /** Compares only versions: a position keeps its epoch until the new leader's first write. */
  boolean isExactAt(Revision position) {
    return position.version() >= leader.lastVersion();
  }
}
