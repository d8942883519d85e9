package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Consistency;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import java.util.List;

/** A request without side effects, which can be retried freely at any node. */
final class IdempotentRequest extends Operation {
  private final ClientMessage message;

  IdempotentRequest(ClientMessage message) {
    this.message = message;
  }

  static IdempotentRequest ofLinearizableQuery(String sql) {
    return new IdempotentRequest(
        new ClientMessage.Execute(
            SessionId.NONE,
            0,
            0,
            null,
            true,
            Expectation.ROWS,
            GeneratedKeys.NONE,
            0,
            0,
            0,
            Consistency.LINEARIZABLE,
            0,
            0,
            RowsSeen.NONE,
            List.of(new StatementCall(sql))));
  }

  @Override
  ClientMessage message(Link link, int timeoutMillis) {
    return message;
  }
}
