package dev.lockstep.sql.function;

import static dev.lockstep.sql.function.ResultType.BLOB;
import static dev.lockstep.sql.function.ResultType.INTEGER;
import static dev.lockstep.sql.function.ResultType.TEXT;
import static dev.lockstep.sql.function.SqlFunction.scalar;

import java.util.List;

/** The section of the function table for byte strings. */
final class BytesFunctions {
  static final List<SqlFunction> ALL =
      List.of(
          scalar(
                  "convert_from(bytes, encoding)",
                  TEXT,
                  "The text for bytes in UTF8 or LATIN1",
                  "convert_from('\\x4869', 'UTF8')")
              .inJava(),
          scalar(
                  "convert_to(s, encoding)",
                  BLOB,
                  "The bytes of a text",
                  "length(convert_to(name, 'UTF8'))")
              .inJava(),
          scalar(
                  "decode(s, format)",
                  BLOB,
                  "Reads `hex`, `base64` or `escape`",
                  "decode('SGk=', 'base64')::text")
              .inJava(),
          scalar(
                  "digest(data, algorithm)",
                  BLOB,
                  "The hash `md5`, `sha1`, or `sha224` to `sha512`",
                  "digest(name, 'sha1')")
              .inJava(),
          scalar(
                  "encode(bytes, format)",
                  TEXT,
                  "Writes `hex`, `base64` or `escape`",
                  "encode('Hi', 'base64')")
              .inJava(),
          scalar("gen_random_bytes(n)", BLOB, "n random bytes", "length(gen_random_bytes(16))")
              .with(SqlFunction.Volatility.RANDOM)
              .expandedBy(call -> call.fill("CAST(randomblob(?1) AS BYTEA)")),
          scalar("get_byte(bytes, index)", INTEGER, "One byte, counted from 0", "get_byte('Hi', 1)")
              .inJava(),
          scalar(
                  "sha224 sha256 sha384 sha512(bytes)",
                  BLOB,
                  "A hash of the SHA-2 family",
                  "encode(sha256('Hi'), 'hex')")
              .nodesOnly()
              .expandedBy(
                  call ->
                      call.fill(
                          "lockstep_digest(CAST(?1 AS BYTEA), '" + call.node().name() + "')")));

  private BytesFunctions() {}
}
