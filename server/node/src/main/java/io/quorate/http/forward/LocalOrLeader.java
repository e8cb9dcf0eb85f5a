package io.quorate.http.forward;

import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;

/** Serves a request from this node's state, or from the leader's if it has {@code leader=true}. */
public record LocalOrLeader(Action local, Action leader) implements Action {

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    Action chosen =
        Parameters.flag(exchange.query(), QueryParameter.LEADER, errors) ? leader : local;
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      chosen.handle(exchange);
    }
  }
}
