package dev.lockstep.jdbc.session;

import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.client.Execution;
import dev.lockstep.jdbc.client.ExecutionRequest;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.text.ForeignKeysText;
import dev.lockstep.protocol.Expectation;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Executes {@code PRAGMA foreign_keys} in the driver, because it is a setting of the connection.
 */
final class ForeignKeysPragma {
  /** Sends SQL to the cluster. */
  interface Sender {
    Execution send(ExecutionRequest request) throws SQLException;
  }

  private ForeignKeysPragma() {}

  /** Applies the foreign key pragmas in one SQL string, and sends its other statements. */
  static Execution execute(ClusterClient client, ExecutionRequest request, Sender sender)
      throws SQLException {
    String sql = request.calls().get(0).sql();
    if (!SqlTraits.of(sql).namesForeignKeys()) {
      return sender.send(request);
    }
    if (!client.foreignKeys() && ForeignKeysText.isQuery(sql)) {
      return sender.send(request.with("SELECT 0 AS foreign_keys"));
    }
    List<String> parts = ForeignKeysText.splitBeforeOff(sql);
    if (parts.size() > 1 && request.calls().get(0).parameterCount() == 0) {
      List<Execution> executions = new ArrayList<>();
      for (String part : parts) {
        try {
          executions.add(execute(client, request.with(part), sender));
        } catch (SQLException e) {
          if (!executions.isEmpty()) {
            // A text is atomic, so an open transaction must not commit its earlier parts.
            client.endTransaction(e);
          }
          throw e;
        }
      }
      return Execution.concat(executions);
    }
    ForeignKeysText text = ForeignKeysText.of(sql);
    if (text == null || client.foreignKeys() && !text.switchesOff()) {
      return sender.send(request);
    }
    boolean alone = text.statements().isEmpty();
    if (alone && request.expectation() == Expectation.ROWS) {
      throw DriverSqlState.WRONG_KIND_OF_RESULT.exception("No results were returned by the query.");
    }
    for (boolean enforced : text.before()) {
      client.setForeignKeys(enforced);
    }
    Execution execution =
        alone
            ? Execution.ofNothing(request)
            : sender
                .send(request.with(text.statements()))
                .between(text.before().size(), text.after().size());
    for (boolean enforced : text.after()) {
      client.setForeignKeys(enforced);
    }
    return execution;
  }
}
