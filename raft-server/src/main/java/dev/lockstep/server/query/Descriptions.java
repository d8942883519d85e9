package dev.lockstep.server.query;

import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.DescribedColumn;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage.Described;
import dev.lockstep.protocol.ValueInfo;
import dev.lockstep.protocol.WireNullability;
import dev.lockstep.sql.pipeline.inference.Nullability;
import dev.lockstep.sql.pipeline.inference.StatementTypes.ResultColumn;
import dev.lockstep.sql.pipeline.inference.ValueType;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ColumnInfo;
import dev.lockstep.sql.pipeline.statement.DescribedStatement;
import dev.lockstep.sql.pipeline.statement.WaitClause;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Converts statement descriptions to protocol messages. */
public final class Descriptions {
  private Descriptions() {}

  /**
   * Converts a statement's description to a protocol message.
   *
   * @param described the description, or null if the requested statement does not exist
   */
  public static Described of(DescribedStatement described) {
    if (described == null) {
      return new Described(false, List.of(), List.of());
    }
    List<ColumnInfo> infos = described.statement().columns();
    List<DescribedColumn> columns = new ArrayList<>(infos.size());
    for (int i = 0; i < infos.size(); i++) {

      ResultColumn typed = described.types().columns().get(i);
      columns.add(
          new DescribedColumn(
              columnOf(described.statement(), i),
              info(typed.type(), typed.nullability()),
              typed.rowid()));
    }
    List<ValueInfo> parameters =
        described.types().parameters().stream()
            .map(parameter -> info(parameter.type(), parameter.nullability()))
            .collect(Collectors.toCollection(ArrayList::new));
    WaitClause clause = described.statement().waitClause();
    while (parameters.size() < described.statement().clientParameterCount()) {
      boolean isAmount = clause.amount().parameter() == parameters.size() + 1;
      ValueType type = isAmount ? ValueType.BIGINT : ValueType.TEXT;
      parameters.add(
          new ValueInfo(StoredTypeName.forDriver(type.declaration()), WireNullability.UNKNOWN));
    }
    return new Described(described.statement().writes(), parameters, columns);
  }

  /** Returns a result column as the client sees it. */
  static Column columnOf(AnalyzedStatement statement, int index) {
    ColumnInfo info = statement.mode().shown(statement.columns(), index);
    return new Column(info.label(), info.table(), StoredTypeName.forDriver(info.declaredType()));
  }

  private static ValueInfo info(ValueType type, Nullability nullability) {
    String text = StoredTypeName.forDriver(type.declaration());
    boolean tooLong = text.getBytes(StandardCharsets.UTF_8).length > Limits.TYPE_BYTES_MAX;
    return new ValueInfo(
        tooLong ? ValueType.ANY.declaration() : text,
        switch (nullability) {
          case UNKNOWN -> WireNullability.UNKNOWN;
          case NEVER -> WireNullability.NEVER;
          case POSSIBLE -> WireNullability.POSSIBLE;
        });
  }
}
