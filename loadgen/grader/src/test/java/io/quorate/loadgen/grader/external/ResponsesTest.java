package io.quorate.loadgen.grader.external;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.loadgen.engine.client.Response;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ResponsesTest {
  private static Response ok(String body) {
    return new Response(
        200, null, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8), 0, 0, null);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "v1z|.",
        "'v1z'|.",
        "{'key':'k','value':'v1z'}|value",
        "{'other':'v1z','k':'v1z'}|{key}",
        "{'last':'v1z','data':{'k':{'value':'v1z','version':2}}}|data.{key}.value",
        "{'k':['v1z',1.5]}|{key}.0",
        "[{'key':'other','value':'v1z'},{'key':'k','value':'v1z'}]|{key}.value",
        "[['k','v1z']]|{key}.1"
      })
  void findsTheValue(String body, String path) {
    JsonNode document = ValuePath.document(ok(body));
    assertThat(ValuePath.find(document, "k", "v1z")).contains(ValuePath.parse(path));
    assertThat(ValuePath.parse(path).read(document, "k")).isEqualTo("v1z");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'success':false}",
        "{'status':'partial'}",
        "{'status':'QUORUM_NOT_MET'}",
        "{'status':'ok','quorumReached':false}",
        "{'error':'no'}",
        "{'message':'Quorum not reached'}",
        "[{'acks':1},500]",
        "ERROR"
      })
  void seesAnErrorInA200(String body) {
    assertThat(Acknowledgements.isSuccess(ok(body), null)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "OK",
        "null",
        "{'status':'committed','error':null,'failed':0,'existed':false}",
        "{'ok':true,'error':'','results':[{'success':false}]}"
      })
  void acceptsASuccess(String body) {
    assertThat(Acknowledgements.isSuccess(ok(body), null)).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'status':'ok','message':'all','id':'a'}|{'status':'ok','message':'some','id':'b'}|true",
        "{'message':'5 acks in 0.5 s','key':'a'}|{'message':'4 acks in 1 s','key':'b'}|true",
        "{'status':'ok'}|{'status':'degraded'}|false",
        "{'replicated':true}|{'replicated':false}|false",
        "{'message':'Stored'}|{'message':'Write failed'}|false",
        "OK|only 4 acks|false"
      })
  void comparesAResponseWithAKnownConfirmation(String usual, String other, boolean alike) {
    assertThat(Acknowledgements.resembles(ok(usual), ok(other))).isEqualTo(alike);
  }
}
