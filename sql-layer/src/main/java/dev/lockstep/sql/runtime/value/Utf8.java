package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.error.SqlState;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Decodes UTF-8 without replacing invalid bytes. */
public final class Utf8 {
  private Utf8() {}

  public static String decode(byte[] bytes) throws InvalidValueException {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new InvalidValueException(
          SqlState.CHARACTER_NOT_IN_REPERTOIRE.code(), "the bytes are not valid UTF-8");
    }
  }
}
