package dev.lockstep.testkit.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/**
 * Where Lockstep's rights differ from PostgreSQL's on purpose. Generated scripts avoid these cases,
 * or {@link PostgresDatabase} imitates them.
 *
 * <p>The last step of each script shows the difference. A script has two users of its own, and a
 * schema {@code s} with a table {@code t}. Both users may use the schema and create in it.
 */
enum Difference {
  CREATE_WITHOUT_OBJECT(
      "GRANT CREATE TO allows all that any owner may do, so the users of init keep working",
      Verdict.ONLY_LOCKSTEP_ALLOWS,
      """
      boss: GRANT CREATE TO ann
      ann: DROP TABLE s.t
      """),
  ALL_TABLES_WITHOUT_SCHEMA(
      "ON ALL TABLES without a schema covers the present and future tables of public",
      Verdict.ONLY_LOCKSTEP_ALLOWS,
      """
      boss: GRANT SELECT ON ALL TABLES TO ann
      boss: CREATE TABLE later (n int)
      ann: SELECT n FROM later
      """),
  SERIAL_NEEDS_ONLY_INSERT(
      "Whoever may insert may use the sequences of the table's defaults",
      Verdict.ONLY_LOCKSTEP_ALLOWS,
      """
      boss: CREATE TABLE s.u (id serial PRIMARY KEY, n int); GRANT INSERT ON s.u TO ann
      ann: INSERT INTO s.u (n) VALUES (1)
      """),
  AUTHOR_OF_DEFAULT_NEEDS_SEQUENCE(
      "Since inserts need no right on a default's sequence, the default's author does",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      boss: CREATE SEQUENCE s.q
      ann: CREATE TABLE s.u (id bigint DEFAULT nextval('s.q'))
      """),
  DEFAULTS_COVER_EVERY_CREATOR(
      "Without FOR ROLE, an administrator's default privileges cover every creator",
      Verdict.ONLY_LOCKSTEP_ALLOWS,
      """
      boss: ALTER DEFAULT PRIVILEGES IN SCHEMA s GRANT SELECT ON TABLES TO ann
      bob: CREATE TABLE s.u (n int)
      ann: SELECT n FROM s.u
      """),
  DEFINER_IS_NOT_PUBLIC(
      "Nobody can call a SECURITY DEFINER routine without a grant",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      boss: CREATE FUNCTION s.f() RETURNS int SECURITY DEFINER LANGUAGE sql AS $$ SELECT 1 $$
      ann: SELECT s.f()
      """),
  DEFAULTS_KEEP_PUBLIC_EXECUTE(
      "PUBLIC's EXECUTE is stored with each routine, so default privileges cannot revoke it",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      ann: ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC
      """),
  GRANT_OPTION_IS_IGNORED(
      "Only an owner grants privileges",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      boss: GRANT SELECT ON s.t TO ann WITH GRANT OPTION
      ann: GRANT SELECT ON s.t TO bob
      """),
  ADMIN_OPTION_IS_IGNORED(
      "Only a superuser grants roles",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      boss: CREATE ROLE team; GRANT team TO ann WITH ADMIN OPTION
      ann: GRANT team TO bob
      """),
  CREATEROLE_IS_IGNORED(
      "Only a superuser creates roles",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      boss: ALTER ROLE ann CREATEROLE
      ann: CREATE ROLE made
      """),
  FOREIGN_GRANT_IS_AN_ERROR(
      "A GRANT by somebody who is not the owner fails, where PostgreSQL warns and does nothing",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      boss: GRANT SELECT ON s.t TO ann
      ann: GRANT SELECT ON s.t TO bob
      """),
  SUPERUSER_IS_INHERITED(
      "The members of a superuser's role are superusers",
      Verdict.ONLY_LOCKSTEP_ALLOWS,
      """
      boss: CREATE ROLE admins SUPERUSER; GRANT admins TO ann
      ann: SELECT n FROM s.t
      """),
  DEFINER_LENDS_NO_SUPERUSER(
      "A routine makes no caller a superuser, because whoever has CREATE can replace it",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      boss: CREATE PROCEDURE s.p() SECURITY DEFINER LANGUAGE plpgsql AS $$ BEGIN EXECUTE 'CREATE ROLE lent'; END $$
      boss: GRANT EXECUTE ON PROCEDURE s.p() TO ann
      ann: CALL s.p()
      """),
  RIGHTS_FOR_ALL_THAT_IS_REACHABLE(
      "A call or a trigger needs the rights for every statement that it could reach",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      boss: CREATE PROCEDURE s.p(x int) LANGUAGE plpgsql AS $$ BEGIN IF x > 0 THEN DELETE FROM s.t; END IF; END $$
      ann: CALL s.p(0)
      """),
  LOCKS_NEED_ONLY_SELECT(
      "FOR UPDATE needs only SELECT",
      Verdict.ONLY_LOCKSTEP_ALLOWS,
      """
      boss: GRANT SELECT ON s.t TO ann
      ann: SELECT n FROM s.t FOR UPDATE
      """),
  KEYS_NEED_NO_RIGHTS(
      "A foreign key is checked and acts even if a table's owner lacks a right on it",
      Verdict.ONLY_LOCKSTEP_ALLOWS,
      """
      ann: CREATE TABLE s.parent (id int PRIMARY KEY); INSERT INTO s.parent VALUES (1)
      ann: CREATE TABLE s.child (id int REFERENCES s.parent); REVOKE ALL ON s.parent FROM ann
      ann: INSERT INTO s.child VALUES (1)
      """),
  IDLE_ALTER_NEEDS_RIGHTS(
      "OWNER TO and SET SCHEMA need their rights even if they would change nothing",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      boss: CREATE FUNCTION s.f() RETURNS int LANGUAGE sql AS $$ SELECT 1 $$
      ann: ALTER FUNCTION s.f() OWNER TO boss
      """),
  DROP_ROLE_DROPS_GRANTS(
      "DROP ROLE drops the role's privileges, and refuses only an owner",
      Verdict.ONLY_LOCKSTEP_ALLOWS,
      """
      boss: GRANT SELECT ON s.t TO ann
      boss: DROP ROLE ann
      """),
  DROP_OWNED_ONLY_REVOKES(
      "DROP OWNED drops no object, and so refuses an owner",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      ann: CREATE TABLE s.u (n int)
      boss: DROP OWNED BY ann
      """),
  TYPES_HAVE_NO_PRIVILEGES(
      "Whoever may use a schema may use its types",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      boss: CREATE TYPE s.e AS ENUM ('a')
      boss: REVOKE USAGE ON TYPE s.e FROM PUBLIC
      """),
  COLLATIONS_NEED_CREATE(
      "Collations have no owner, and need GRANT CREATE TO",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      ann: CREATE COLLATION s.c (provider = icu, locale = 'und-u-ks-level2', deterministic = false)
      """),
  NO_RIGHTS_ON_COLUMNS(
      "Rights on columns are refused",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      boss: GRANT SELECT (n) ON s.t TO ann
      """),
  NO_ROW_SECURITY(
      "Row security is refused",
      Verdict.ONLY_POSTGRES_ALLOWS,
      """
      boss: ALTER TABLE s.t ENABLE ROW LEVEL SECURITY
      """);

  private enum Verdict {
    ONLY_LOCKSTEP_ALLOWS,
    ONLY_POSTGRES_ALLOWS
  }

  private static final String SETUP =
      """
      boss: CREATE USER ann PASSWORD '%1$s'; CREATE USER bob PASSWORD '%1$s'
      boss: CREATE SCHEMA s; CREATE TABLE s.t (n int); GRANT ALL ON SCHEMA s TO ann, bob
      """
          .formatted(Database.PASSWORD);

  private final String reason;
  private final Verdict verdict;
  private final String script;

  Difference(String reason, Verdict verdict, String script) {
    this.reason = reason;
    this.verdict = verdict;
    this.script = script;
  }

  void verify(PostgresDatabase postgres, LockstepDatabase lockstep) {
    List<Step> steps =
        Step.parse((SETUP + script).replaceAll("\\b(ann|bob|s)\\b", "$1" + ordinal()));
    for (Step step : steps.subList(0, steps.size() - 1)) {
      assertThat(lockstep.run(step)).as("%s", step).allMatch(Outcome::isAllowed);
      // Lockstep's own forms of GRANT mean nothing there.
      assertThat(postgres.run(step))
          .as("%s", step)
          .allMatch(outcome -> outcome.isAllowed() || outcome.state().matches("42601|42704"));
    }
    Outcome there = postgres.run(steps.getLast()).getLast();
    Outcome here = lockstep.run(steps.getLast()).getLast();
    boolean warns = this == FOREIGN_GRANT_IS_AN_ERROR && JdbcSession.isNotGranted(there);
    boolean allowsHere = verdict == Verdict.ONLY_LOCKSTEP_ALLOWS;
    assertThat(List.of(here.isAllowed(), there.isAllowed() || warns))
        .as("%s. Lockstep: %s. PostgreSQL: %s", reason, here, there)
        .containsExactly(allowsHere, !allowsHere);
    // A mistake in the script must not pass for a refusal.
    assertThat((allowsHere ? there : here).state()).as(reason).matches("42501|2BP01|0A...");
  }
}
