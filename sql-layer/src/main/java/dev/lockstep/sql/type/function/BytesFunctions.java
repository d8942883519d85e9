package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.SqlFunction.scalar;
import static dev.lockstep.sql.type.function.TextParameters.BYTES;
import static dev.lockstep.sql.type.function.TextParameters.STRING;
import static dev.lockstep.sql.type.function.TextParameters.WHOLE;

import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.type.BytesTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.SqlFunction.Volatility;
import java.util.List;

/** The section of the function table for byte strings. */
final class BytesFunctions {
  static final List<SqlFunction> ALL =
      List.of(
          scalar(
                  "convert_from(bytes, encoding)",
                  "The text for bytes in UTF8 or LATIN1",
                  "convert_from('\\x4869', 'UTF8')")
              .prefixed()
              .nodesOnly()
              .with(takes(BYTES, STRING).returns(SqlType.TEXT).loweredBy(BytesFunctions::inJava)),
          scalar(
                  "convert_to(s, encoding)",
                  "The bytes of a text",
                  "length(convert_to(name, 'UTF8'))")
              .prefixed()
              .nodesOnly()
              .with(
                  takes(STRING, STRING)
                      .returns(BytesTypes.BYTEA)
                      .loweredBy(BytesFunctions::inJava)),
          scalar(
                  "decode(s, format)",
                  "Reads `hex`, `base64` or `escape`",
                  "decode('SGk=', 'base64')::text")
              .prefixed()
              .nodesOnly()
              .with(
                  takes(STRING, STRING)
                      .returns(BytesTypes.BYTEA)
                      .loweredBy(BytesFunctions::inJava)),
          scalar(
                  "digest(data, algorithm)",
                  "The hash `md5`, `sha1`, or `sha224` to `sha512`",
                  "digest(name, 'sha1')")
              .prefixed()
              .nodesOnly()
              .with(
                  takes(BYTES.describedAs(SqlType.DYNAMIC), STRING)
                      .returns(BytesTypes.BYTEA)
                      .loweredBy(BytesFunctions::inJava)),
          scalar(
                  "encode(bytes, format)",
                  "Writes `hex`, `base64` or `escape`",
                  "encode('Hi', 'base64')")
              .prefixed()
              .nodesOnly()
              .with(takes(BYTES, STRING).returns(SqlType.TEXT).loweredBy(BytesFunctions::inJava)),
          scalar("gen_random_bytes(n)", "n random bytes", "length(gen_random_bytes(16))")
              .with(Volatility.RANDOM)
              .with(takes(WHOLE).definedAs("CAST(randomblob(?1) AS BYTEA)")),
          scalar("get_byte(bytes, index)", "One byte, counted from 0", "get_byte('Hi', 1)")
              .prefixed()
              .nodesOnly()
              .with(takes(BYTES, WHOLE).returns(SqlType.INTEGER).loweredBy(BytesFunctions::inJava)),
          scalar(
                  "int2send int4send int8send(n)",
                  "An integer as 2, 4 or 8 bytes, the highest first",
                  "encode(int4send(258), 'hex')")
              .unreserved()
              .nodesOnly()
              .with(takes(WHOLE).definedBy(call -> bytesOfInteger(call.name().charAt(3) - '0'))),
          scalar(
                  "set_bit(bytes, index, bit)",
                  "Replaces one bit, counted from the lowest of the first byte",
                  "encode(set_bit('\\x00'::bytea, 1, 1), 'hex')")
              .unreserved()
              .nodesOnly()
              .with(
                  takes(BYTES, WHOLE, WHOLE)
                      .definedAs(
                          "set_byte(?1, ?2 >> 3, (get_byte(?1, ?2 >> 3) & ~(1 << (?2 & 7))) |"
                              + " (CAST(CAST(CAST(?3 AS TEXT) AS BOOLEAN) AS INTEGER) << (?2 &"
                              + " 7)))")),
          scalar(
                  "set_byte(bytes, index, n)",
                  "Replaces one byte, counted from 0",
                  "encode(set_byte('Hi', 1, 111), 'escape')")
              .unreserved()
              .nodesOnly()
              .with(
                  takes(BYTES, WHOLE, WHOLE)
                      // get_byte checks the index.
                      .definedAs(
                          "decode(overlay(encode(?1, 'hex') PLACING lpad(to_hex((?3 & 255) + 0 *"
                              + " get_byte(?1, ?2)), 2, '0') FROM 2 * abs(?2) + 1 FOR 2), 'hex')")),
          scalar(
                  "sha224 sha256 sha384 sha512(bytes)",
                  "A hash of the SHA-2 family",
                  "encode(sha256('Hi'), 'hex')")
              .nodesOnly()
              .with(
                  takes(BYTES)
                      .definedBy(
                          call -> "lockstep_digest(CAST(?1 AS BYTEA), '" + call.name() + "')")),
          scalar("uuid_in(s)", "The same as `s::uuid`", "uuid_in(md5(name)::cstring)")
              .unreserved()
              .nodesOnly()
              .with(takes(STRING).definedAs("CAST(?1 AS UUID)")),
          scalar("uuid_send(uuid)", "The 16 bytes of a UUID", "uuid_send(md5(name)::uuid)")
              .unreserved()
              .nodesOnly()
              .with(
                  takes(ParameterType.of(SqlType.UUID))
                      .definedAs(
                          "decode(replace(CAST(CAST(?1 AS UUID) AS TEXT), '-', ''), 'hex')")));

  private BytesFunctions() {}

  private static String bytesOfInteger(int bytes) {
    return "decode(right(lpad(to_hex(CAST(CAST(?1 AS INT%d) AS BIGINT)), 16, '0'), %d), 'hex')"
        .formatted(bytes, 2 * bytes);
  }

  /** These Java functions read a text as bytes themselves, so the arguments stay as they are. */
  private static Operand inJava(Call call) throws StatementException {
    return call.renamed(call.javaName(), call.arguments());
  }
}
