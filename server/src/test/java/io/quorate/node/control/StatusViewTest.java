package io.quorate.node.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.StringJoiner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whose place a spare asks for. */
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
  void anyNodeWantsALostLearnerGoneAndOnlyOneOutsideALostFollower(String followers, String lost) {
    StringJoiner status =
        new StringJoiner(
            ",", "{'epoch':7,'access':{'followers':1},'leader_url':'http://l','followers':[", "]}");
    for (String follower : followers.split("; ", -1)) {
      String[] words = follower.split(" ", -1);
      status.add(
          "{'url':'http://"
              + words[0]
              + "','more':{'url':2},'state':'"
              + words[1]
              + "','learner':"
              + (words.length > 2)
              + "}");
    }
    StatusView sight = StatusView.read(status.toString().replace('\'', '"'));
    assertThat(sight.epoch()).isEqualTo(7);
    assertThat(sight.leader()).hasToString("http://l");
    assertThat(sight.lostFor("http://spare").map(StatusView.Follower::url).orElse("nobody"))
        .isEqualTo(lost);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "<html>", "[1]", "{\"leader_url\":null}", "{\"leader_url\":\"http://l\","})
  void otherAnswersNameNobody(String answer) {
    assertThat(StatusView.read(answer)).isEqualTo(new StatusView(0, null, null));
  }
}
