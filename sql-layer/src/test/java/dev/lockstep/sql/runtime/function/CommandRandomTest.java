package dev.lockstep.sql.runtime.function;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The numbers are stored in logs: they stay the same for ever. */
final class CommandRandomTest {
  private static final RandomKey KEY =
      new RandomKey(
          HexFormat.of()
              .parseHex("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f"));

  private static final long CLOCK = 981_173_106_789L;
  private static final long SEED = 42;

  private final CommandRandom random = new CommandRandom();

  private long[] draw(int count) {
    return LongStream.generate(random::next).limit(count).toArray();
  }

  private byte[] filled(int count) {
    byte[] bytes = new byte[count];
    random.fill(bytes);
    return bytes;
  }

  @Test
  void numbersOfFormat1() {
    random.start(null, CLOCK, SEED, 1);
    assertThat(draw(3))
        .containsExactly(-245134149879684690L, 5693819483401481853L, -9098865275727344972L);

    random.start(null, CLOCK, SEED, 1);
    assertThat(HexFormat.of().formatHex(filled(39)))
        .isEqualTo(
            "aea11a1aca1b99fc7dee572ba782044fb48a22553d56ba81d953c84e9cd653af6a30806914bf41");
  }

  /** Computed with OpenSSL from the definition. */
  @Test
  void numbersOfFormat2AreEncryptedCounters() {
    random.start(KEY, CLOCK, SEED, 1);
    assertThat(draw(6))
        .containsExactly(
            -4271137931212986827L,
            -6981056082482011945L,
            6189500813446002068L,
            8284930012076655233L,
            7896259673374242858L,
            3659304837244717007L);

    random.start(KEY, CLOCK, SEED, 0);
    assertThat(draw(1)).containsExactly(-3581225003352683788L);
    random.start(KEY, CLOCK, SEED, 1);
    assertThat(HexFormat.of().formatHex(filled(39)))
        .isEqualTo(
            "35665a57aedeb9c42d109f9a5ba4f559d76094ee7a4e1e9fd50b33b371eacb6994b5704a3286e5");
  }

  @Test
  void largeBlobsOfFormat2GoOnInTheSameNumbers() throws Exception {
    random.start(KEY, CLOCK, SEED, 1);

    byte[] hash = MessageDigest.getInstance("SHA-256").digest(filled(100_001));

    assertThat(HexFormat.of().formatHex(hash))
        .isEqualTo("6396d8bce0e501f3af4a84b63959837563bc33b75fba1623a773220f95c1f4b2");
    assertThat(random.next()).isEqualTo(-2779032224742464356L);
  }

  @Test
  void eachOfKeyClockSeedAndStatementGivesOthers() {
    long[] firsts = new long[6];
    random.start(KEY, CLOCK, SEED, 1);
    firsts[0] = random.next();
    random.start(KEY, CLOCK + 1, SEED, 1);
    firsts[1] = random.next();
    random.start(KEY, CLOCK + 1, SEED + 1, 1);
    firsts[2] = random.next();
    random.start(KEY, CLOCK + 1, SEED + 1, 2);
    firsts[3] = random.next();
    random.start(RandomKey.draw(), CLOCK + 1, SEED + 1, 2);
    firsts[4] = random.next();
    random.start(null, CLOCK + 1, SEED + 1, 2);
    firsts[5] = random.next();

    assertThat(firsts).doesNotHaveDuplicates();
    random.start(KEY, CLOCK, SEED, 1);
    assertThat(random.next()).isEqualTo(firsts[0]);
  }
}
