package io.quorate.it.support.client;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The result of a write: the node's response, or the lack of one.
 *
 * @param status 0 if no response arrived, in which case nothing else is known either
 * @param version 0 if the response has none
 * @param epoch 0 if the response has none
 * @param acknowledged number of followers that acknowledged it
 * @param outcome outcome of a failed write; empty for a confirmed one
 * @param location the {@code Location} header: a redirect target or the report on a failed write;
 *     empty if absent
 * @param detail why the write failed
 */
public record WriteResult(
    int status,
    long epoch,
    long version,
    int acknowledged,
    int required,
    String outcome,
    String location,
    String detail) {

  public static final WriteResult NO_RESPONSE = new WriteResult(0, 0, 0, 0, 0, "unknown", "", "");

  /** No node accepted the connection. */
  public static final WriteResult UNSENT = new WriteResult(0, 0, 0, 0, 0, "not_applied", "", "");

  public static WriteResult of(Response response) {
    JsonNode json = response.json();
    return new WriteResult(
        response.status(),
        json.path("epoch").asLong(),
        json.path("version").asLong(),
        json.path(response.status() == 200 ? "acks" : "acked").asInt(),
        json.path("required").asInt(),
        json.path("outcome").asText(),
        response.header("Location"),
        json.path("detail").asText());
  }

  /** {@code epoch.version}. */
  public String revision() {
    return epoch + "." + version;
  }
}
