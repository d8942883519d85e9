package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An error names the violated constraint, in the words that libraries know from PostgreSQL. */
@Tag("slow")
final class ConstraintNamesIT {
  @RegisterExtension
  static final LockstepExtension NODE = LockstepExtension.oneNode().keepingData();

  private static final String SCHEMA =
      """
      CREATE TABLE member (id INT PRIMARY KEY, mail TEXT, nick CITEXT UNIQUE, code TEXT UNIQUE,
        age INT NOT NULL DEFAULT 1 CHECK (age > 0), "Low" INT CHECK ("Low" > 0), high INT,
        CONSTRAINT UK_Mail UNIQUE (mail), CONSTRAINT "Range" CHECK ("Low" < high));
      CREATE UNIQUE INDEX by_high ON member (abs(high));
      CREATE UNIQUE INDEX adult_age ON member (age) WHERE age > 17;
      CREATE TABLE book (id SERIAL PRIMARY KEY, owner INT REFERENCES member ON DELETE CASCADE, isbn TEXT);
      ALTER TABLE book ADD CONSTRAINT UKisbn UNIQUE (isbn);
      CREATE TABLE loan (id INT PRIMARY KEY, member INT, book INT REFERENCES book, renews INT REFERENCES loan);
      ALTER TABLE loan ADD CONSTRAINT FK_Loan_Member FOREIGN KEY (member) REFERENCES member;
      CREATE TABLE card (member INT REFERENCES member ON DELETE RESTRICT);
      CREATE TABLE badge (code TEXT REFERENCES member (code));
      CREATE TABLE wish (a INT REFERENCES member DEFERRABLE INITIALLY DEFERRED,
        b INT REFERENCES book DEFERRABLE INITIALLY DEFERRED, c INT REFERENCES loan);
      INSERT INTO member VALUES (1, 'a', 'Émil', 'x', 20, 1, 5);
      INSERT INTO member (id, code) VALUES (2, 'y'), (3, 'z'), (4, 'w');
      INSERT INTO book VALUES (1, 2, 'one');
      INSERT INTO loan VALUES (1, 1, 1, NULL);
      INSERT INTO card VALUES (3);
      INSERT INTO badge VALUES ('w');
      CREATE TABLE request (member INT, book INT);
      CREATE FUNCTION lend() RETURNS trigger LANGUAGE plpgsql
        AS $$ BEGIN INSERT INTO loan VALUES (7, NEW.member, NEW.book); RETURN NULL; END $$;
      CREATE TRIGGER lend AFTER INSERT ON request FOR EACH ROW EXECUTE FUNCTION lend();
      CREATE FUNCTION nothing() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NULL; END $$;
      CREATE TRIGGER seen AFTER INSERT ON loan FOR EACH ROW EXECUTE FUNCTION nothing()
      """;

  /** Each statement, and how the last line of its error ends. */
  private static final String CASES =
      """
      INSERT INTO member (id) VALUES (1) | duplicate key value violates unique constraint "member_pkey"
      INSERT INTO book (id) VALUES (1) | unique constraint "book_pkey"
      INSERT INTO member (id, mail) VALUES (9, 'a') | unique constraint "uk_mail"
      INSERT INTO book (isbn) VALUES ('one') | unique constraint "ukisbn"
      INSERT INTO member (id, code) VALUES (9, 'x') | unique constraint "member_code_key"
      INSERT INTO member (id, nick) VALUES (9, 'éMIL') | unique constraint "member_nick_key"
      INSERT INTO member (id, high) VALUES (9, -5) | unique constraint "by_high"
      UPDATE member SET age = 20 WHERE id = 2 | unique constraint "adult_age"
      UPDATE member SET age = NULL | null value in column "age" violates not-null constraint
      UPDATE member SET age = 0 | new row for relation "member" violates check constraint "member_age_check"
      UPDATE member SET high = 0 WHERE id = 1 | check constraint "Range"
      UPDATE member SET "Low" = 0 WHERE id = 1 | check constraint "member_low_check"
      INSERT INTO card VALUES (9) | insert or update on table "card" violates foreign key constraint "card_member_fkey"
      INSERT INTO loan VALUES (2, 9, 1, 1) | foreign key constraint "fk_loan_member"
      INSERT INTO loan VALUES (2, 1, 1, 3), (3, 1, 9, 1) RETURNING id | foreign key constraint "loan_book_fkey"
      INSERT INTO loan VALUES (2, 1, 1, 9) | foreign key constraint "loan_renews_fkey"
      INSERT INTO loan (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET member = 1, book = 9 | constraint "loan_book_fkey"
      UPDATE loan l SET member = 9, book = 1 WHERE l.id = 1 | foreign key constraint "fk_loan_member"
      DELETE FROM member WHERE id = 1 | update or delete on table "member" violates foreign key constraint "fk_loan_member" on table "loan"
      DELETE FROM member WHERE id = 2 | on table "book" violates foreign key constraint "loan_book_fkey" on table "loan"
      DELETE FROM member WHERE id = 3 | constraint "card_member_fkey" on table "card"
      UPDATE member SET code = 'v' WHERE id = 4 | constraint "badge_code_fkey" on table "badge"
      INSERT INTO wish VALUES (9, 9, 9) | foreign key constraint "wish_c_fkey"
      INSERT INTO request VALUES (1, 9) | foreign key constraint "loan_book_fkey"
      DO $$ BEGIN INSERT INTO member (id) VALUES (9); INSERT INTO loan VALUES (2, 9, 9); END $$ | constraint "loan_book_fkey"
      WITH m AS (INSERT INTO member (id) VALUES (9) RETURNING id) INSERT INTO loan SELECT 2, id, 9 FROM m | constraint "loan_book_fkey"
      """;

  private static TypedSession session;

  @BeforeAll
  static void createTables() throws SQLException {
    session = TypedSession.open(NODE.jdbcUrl() + "?autosave=always");
    session.run(SCHEMA);
  }

  @AfterAll
  static void disconnect() throws SQLException {
    session.close();
  }

  @Test
  void errorsNameTheirConstraintInAutocommitAndInTransactions() throws SQLException {
    assertCases();
    session.run("BEGIN");
    session.run("INSERT INTO card VALUES (4)");
    assertCases();
    // The commit runs the failed statements again, and must find the same results.
    session.run("COMMIT");
    assertThat(session.run("DELETE FROM card WHERE member = 4 RETURNING member"))
        .containsExactly("4");
    assertThat(session.run("SELECT (SELECT count(*) FROM member), (SELECT count(*) FROM loan)"))
        .containsExactly("4 1");
  }

  private static void assertCases() {
    SoftAssertions all = new SoftAssertions();
    for (String line : CASES.lines().toList()) {
      String[] parts = line.split(" \\| ", -1);
      all.assertThat(String.valueOf(catchThrowable(() -> session.run(parts[0]))))
          .as(parts[0])
          .contains(" constraint failed")
          .contains("\n  Detail: ")
          .endsWith(parts[1]);
    }
    all.assertAll();
  }

  @Test
  void checkIsShownByItsNameIfItsConditionWasTranslated() throws SQLException {
    session.run("CREATE TABLE fee (low NUMERIC CHECK (low > 0), high NUMERIC, CHECK (low < high))");

    assertThat(catchThrowable(() -> session.run("INSERT INTO fee VALUES (0, 1)")))
        .hasMessageStartingWith("CHECK constraint failed: fee_low_check\n");
    assertThat(catchThrowable(() -> session.run("INSERT INTO fee VALUES (2, 1)")))
        .hasMessageStartingWith("CHECK constraint failed: fee_check\n");
  }

  @Test
  void batchNamesTheKeyOfTheRowThatFailed() throws SQLException {
    try (PreparedStatement insert =
        session.connection().prepareStatement("INSERT INTO loan VALUES (?, ?, ?)")) {
      for (List<Integer> row : List.of(List.of(5, 1, 1), List.of(6, 9, 1), List.of(7, 1, 9))) {
        for (int i = 0; i < row.size(); i++) {
          insert.setInt(i + 1, row.get(i));
        }
        insert.addBatch();
      }
      TypedSession.assertFails("23503", insert::executeBatch)
          .hasMessageContaining("constraint \"fk_loan_member\"");
    }
  }

  @Test
  void deferredKeyIsNamedAtTheCommit() throws SQLException {
    session
        .assertRefused("23503", "INSERT INTO wish VALUES (9, 1, NULL)")
        .hasMessageEndingWith("constraint \"wish_a_fkey\"");
    session.run("BEGIN");
    session.run("INSERT INTO wish VALUES (1, 9, NULL)");
    session.assertRefused("23503", "COMMIT").hasMessageContaining("constraint \"wish_b_fkey\"");
  }

  @Test
  void errorAfterAHandledViolationHasNoStaleName() {
    session
        .assertRefused(
            "23505",
            "DO $$ BEGIN INSERT INTO member (id) VALUES (1); EXCEPTION WHEN unique_violation THEN"
                + " RAISE 'taken' USING ERRCODE = '23505'; END $$")
        .hasMessageNotContaining("member_pkey");
  }
}
