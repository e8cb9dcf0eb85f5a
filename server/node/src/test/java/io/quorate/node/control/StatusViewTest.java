package io.quorate.node.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which node a spare requests to remove or replace. */
final class StatusViewTest {

  @ParameterizedTest
  @CsvSource({
    "a streaming; b catching_up, nobody",
    "a streaming; b probing, http://b",
    "a probing; b probing, http://a",
    "a probing; SPARE probing, nobody",
    "a probing; b catching_up learner, nobody",
    "a probing; b probing learner, http://b",
    "SPARE streaming; b probing learner, http://b",
    "a probing; SPARE probing learner, nobody",
  })
  void anyNodeRemovesALostLearnerButOnlyANonMemberReplacesAFollower(String followers, String lost) {
    StringJoiner status =
        new StringJoiner(
            ",", "{'epoch':7,'access':{'followers':1},'leader_url':'http://l','followers':[", "]}");
    for (String follower : followers.split("; ", -1)) {
      String[] fields = follower.split(" ", -1);
      status.add(
          "{'url':'http://"
              + fields[0]
              + "','more':{'url':2},'state':'"
              + fields[1]
              + "','learner':"
              + (fields.length > 2)
              + "}");
    }
    StatusView view = StatusView.read(status.toString().replace('\'', '"'));
    assertThat(view.epoch()).isEqualTo(7);
    assertThat(view.leader()).hasToString("http://l");
    assertThat(view.removalCandidate("http://spare").map(StatusView.Follower::url).orElse("nobody"))
        .isEqualTo(lost);
  }

  @Test
  void nodeThatIsDownIsReplacedBeforeOneThatIsStarting() {
    String status =
        "{'followers':[{'url':'http://a','state':'probing','starting':true},{'url':'http://b','state':'probing'}]}";
    assertThat(StatusView.read(status.replace('\'', '"')).removalCandidate("http://spare"))
        .map(StatusView.Follower::url)
        .hasValue("http://b");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "<html>", "[1]", "{\"leader_url\":null}", "{\"leader_url\":\"http://l\","})
  void otherResponsesYieldAnEmptyView(String response) {
    assertThat(StatusView.read(response)).isEqualTo(new StatusView("", 0, null, null));
  }
}
