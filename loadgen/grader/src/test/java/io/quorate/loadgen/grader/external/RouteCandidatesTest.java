package io.quorate.loadgen.grader.external;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.charts.json.Json;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class RouteCandidatesTest {
  private static final String BODY =
      "'requestBody': {'content': {'application/json': {'schema': {'$ref': '#/components/schemas/Item'}}}}";

  @Test
  void describedRoutesComeFirstAndThoseBetweenNodesNever() {
    JsonNode api =
        Json.parse(
            ("{'paths': {'/replicate': {'post': {"
                    + BODY
                    + "}}, '/items': {'post': {"
                    + BODY
                    + "}, 'get': {}}, '/items/{item}': {'get': {}, 'put': {'parameters': [{'in': 'query', 'name': 'val'}]}}},"
                    + "'components': {'schemas': {'Item': {'properties': {'k': {}, 'new_value': {}, 'ttl': {}}}}}}")
                .replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8));
    assertThat(RouteCandidates.writes(api))
        .startsWith(
            "POST /items {\"k\": \"{key}\", \"new_value\": \"{value}\"}",
            "PUT /items/{key}?val={value}",
            "POST /{key}/{value}")
        .noneMatch(route -> route.contains("replicate"));
    assertThat(RouteCandidates.reads(api)).startsWith("GET /items/{key}").contains("GET /items");
  }

  @Test
  void deletesNameAKeyAndAreNeverTakenForReads() {
    String api =
        "{'paths': {'/items/{id}': {'delete': {}}, '/items': {'delete': {}}, '/replicate/{key}': {'delete': {}}, '/remove/{key}': {'post': {}, 'get': {}}}}";
    JsonNode parsed = Json.parse(api.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    assertThat(RouteCandidates.deletes(parsed, "PUT /odd/{key} {value}", "GET /dump"))
        .startsWith("DELETE /items/{key}", "POST /remove/{key}", "DELETE /odd/{key}")
        .allMatch(route -> route.contains("{key}") && !route.contains("replicate"));
    assertThat(RouteCandidates.reads(parsed)).doesNotContain("GET /remove/{key}");
  }

  @Test
  void optionalFieldsAreLeftOutAndAUsualNameComesFirst() {
    String post = "{'post': {" + BODY + "}}";
    String api =
        "{'paths': {'/receive': "
            + post
            + ", '/write': "
            + post
            + "}, 'components': {'schemas': {'Item': {'required': ['name'], 'properties': {'idempotency_key': {}, 'id': {}, 'name': {}, 'old_value': {}, 'value': {}}}}}}";
    assertThat(
            RouteCandidates.writes(
                Json.parse(api.replace('\'', '"').getBytes(StandardCharsets.UTF_8))))
        .startsWith("POST /write {\"name\": \"{key}\", \"value\": \"{value}\"}");
  }
}
