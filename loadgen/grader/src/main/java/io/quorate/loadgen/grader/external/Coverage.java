package io.quorate.loadgen.grader.external;

import io.quorate.charts.Audit;
import io.quorate.charts.Numbers;
import io.quorate.client.http.NodeUrl;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says what the experiments on a store cover, and words what they leave out. */
record Coverage(TargetFile file) {

  Set<Audit.Question> plannedQuestions() {
    Set<Audit.Question> planned = EnumSet.allOf(Audit.Question.class);
    if (file.followerCommands.isEmpty()) {
      planned.removeAll(List.of(Audit.Question.OUTAGE, Audit.Question.CATCH_UP));
    }
    if (file.delete == null) {
      planned.remove(Audit.Question.DELETES);
    }
    return planned;
  }

  /**
   * @param leftOut what the experiments could not check
   */
  List<String> notChecked(Set<Audit.Question> judged, List<String> leftOut, boolean verdictsOnly) {
    List<String> lines = new ArrayList<>();
    if (file.delete == null) {
      lines.add(
          (file.owner == null
                  ? "Deletes: the target file has no route for them. Add a line such as delete = "
                  : "Deletes: no request was found that removes a key. If the store has one, name it in "
                      + Corrections.PLACE
                      + ", such as delete = ")
              + TargetFile.DELETE_EXAMPLE);
    }
    if (file.followerCommands.isEmpty()) {
      lines.add(
          "Outages, refused writes and catching up: "
              + (file.owner == null
                  ? "the target file has no follower.stop."
                  : "no follower has a service of its own that could be stopped."));
    }
    lines.addAll(leftOut);
    for (Audit.Question question : plannedQuestions()) {
      if (!judged.contains(question)) {
        lines.add(question.text() + " The experiments ended before this one.");
      }
    }
    if (file.delete != null) {
      lines.add("The latency and concurrency of deletes: only puts are timed.");
    }
    if (verdictsOnly) {
      lines.add("More than five clients at once: this run sent no load.");
    }
    lines.add("A stopped leader, or two stopped followers: no experiment covers them.");
    return lines;
  }

  List<String> notes(RunningStore store, int unconfirmedWrites, @Nullable String firstFailure) {
    List<String> notes = new ArrayList<>(file.notes);
    List<NodeUrl> reachable = store.followers().stream().map(StoreNode::url).toList();
    int followers = file.topology().followers();
    if (reachable.size() < followers && file.owner != null) {
      notes.add(
          "The checks are reduced: "
              + (followers - reachable.size())
              + " of "
              + Numbers.count(followers, "follower")
              + (file.followers.isEmpty()
                  ? " were not read. To have them read, remove the line followers from "
                  : " could not be read. They have no read route, or get no writes. If they have a route, add a line such as follower.read = GET /copy/{key} to ")
              + Corrections.PLACE
              + ".");
    } else if (reachable.size() < followers) {
      String urls =
          file.followers.stream()
              .filter(url -> !reachable.contains(url))
              .map(NodeUrl::toString)
              .collect(Collectors.joining(", "));
      notes.add(
          "The checks are reduced: this machine cannot reach "
              + (followers - reachable.size())
              + " of "
              + Numbers.count(followers, "follower")
              + (urls.isEmpty() ? "" : " (" + urls + ")")
              + ". Publish their ports, and list their URLs in the target file.");
    }
    if (firstFailure != null) {
      notes.add(
          Numbers.count(unconfirmedWrites, "write")
              + " failed, whose keys are not compared. The first: "
              + firstFailure);
    }
    return notes;
  }
}
