package io.quorate.client.watch;

import io.quorate.client.HistoryGoneException;
import io.quorate.client.QuorateException;
import io.quorate.client.Revision;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads a stream until it ends. It never waits for a listener. */
record WatchReader(Watches watches, WatchConnector connector, WatchStream stream)
    implements Runnable {
  @Override
  public void run() {
    try {
      long epoch = stream.source.start().after().epoch();
      while (true) {
        EventReader.Step step = stream.source.reader().next();
        if (step.position().epoch() > epoch) {
          epoch = step.position().epoch();
          enterEpoch(epoch);
        }
        watches.dispatch(stream, step);
      }
    } catch (IOException | QuorateException ended) {
      if (watches.onStreamLost(stream)) {
        watches.lostStreams.add("watches have lost their stream, and will resume: " + ended);
      }
    } catch (RuntimeException | Error bug) {
      synchronized (watches) {
        stream.members().forEach(member -> member.onRefusal(bug));
      }
    }
  }

  private void enterEpoch(long epoch) {
    stream.source.attempt().onEpoch(epoch);
    SortedMap<Revision, List<Subscription>> skipped = new TreeMap<>(Comparator.reverseOrder());
    synchronized (watches) {
      stream.members().forEach(member -> member.onEpoch(epoch));
      for (Subscription member : stream.members()) {
        if (member.cursor().isAfter(stream.position()) && member.cursor().epoch() < epoch) {
          skipped.computeIfAbsent(member.cursor(), cursor -> new ArrayList<>()).add(member);
        }
      }
    }
    refuseLostCursors(skipped);
  }

  /**
   * The node has checked only the stream's start, but a restore may have lost a later cursor. It
   * loses the end of an epoch, so one valid cursor vouches for the earlier ones of its epoch.
   */
  private void refuseLostCursors(SortedMap<Revision, List<Subscription>> newestFirst) {
    Set<Long> validEpochs = new HashSet<>();
    newestFirst.forEach(
        (cursor, members) -> {
          try {
            if (!validEpochs.contains(cursor.epoch())) {
              connector.check(members.get(0).filter, cursor);
              validEpochs.add(cursor.epoch());
            }
          } catch (HistoryGoneException gone) {
            synchronized (watches) {
              members.forEach(member -> member.onRefusal(gone));
            }
          }
        });
  }
}
