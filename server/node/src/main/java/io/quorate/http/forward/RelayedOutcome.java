package io.quorate.http.forward;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.RequestOutcome;
import io.quorate.http.text.JsonText;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Finds the outcome of a relayed response, which a follower names among its slowest requests. */
final class RelayedOutcome {

  private RelayedOutcome() {}

  /** Does not consume the body. */
  static RequestOutcome of(HttpResponseStatus status, ByteBuf body) {
    RequestOutcome byStatus = RequestOutcome.of(status);
    // An absent key is a frequent result, and all codes of a 404 are counted alike.
    if (status.code() < HttpResponseStatus.BAD_REQUEST.code()
        || byStatus == RequestOutcome.NOT_FOUND) {
      return byStatus;
    }
    Map<String, String> problem = stringMembers(body);
    // A proxy sends no code, and a later release may send one that this node does not know.
    boolean unknown =
        byStatus == RequestOutcome.UNAVAILABLE && "unknown".equals(problem.get("outcome"));
    return ErrorCode.ofLabel(problem.getOrDefault("code", ""))
        .map(RequestOutcome::of)
        .orElse(unknown ? RequestOutcome.UNKNOWN : byStatus);
  }

  /** Empty unless the body is a JSON object. */
  private static Map<String, String> stringMembers(ByteBuf body) {
    Map<String, String> members = new HashMap<>();
    try (JsonParser json = JsonText.FACTORY.createParser(ByteBufUtil.getBytes(body))) {
      if (json.nextToken() == JsonToken.START_OBJECT) {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
          if (json.nextToken() == JsonToken.VALUE_STRING) {
            members.put(json.currentName(), json.getText());
          }
          json.skipChildren();
        }
      }
      return members;
    } catch (IOException malformed) {
      return Map.of();
    }
  }
}
