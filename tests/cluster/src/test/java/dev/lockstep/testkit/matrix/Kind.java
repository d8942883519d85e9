package dev.lockstep.testkit.matrix;

import java.util.function.Function;

/** The kinds of statement. PostgreSQL must have allowed and denied each generated one. */
enum Kind {
  /** Prepares other statements. */
  SETUP(0, null),
  LOGIN(8, _ -> "SELECT current_user"),
  SET_ROLE(2, c -> "SET LOCAL ROLE " + c.role()),

  CREATE_ROLE(1, Grants::createRole),
  ALTER_ROLE(2, Grants::alterRole),
  DROP_ROLE(1, Grants::dropRole),
  MEMBERSHIP(4, Grants::membership),
  GRANT_ON_DATABASE(3, Grants::onDatabase),
  GRANT_ON_SCHEMA(4, Grants::onSchema),
  GRANT_ON_TABLE(5, Grants::onTable),
  GRANT_ON_SEQUENCE(2, Grants::onSequence),
  GRANT_ON_ROUTINE(4, Grants::onRoutine),
  GRANT_ON_ALL(4, Grants::onAll),
  DEFAULT_PRIVILEGES(3, Grants::byDefault),
  OWNER_TO(6, Grants::ownerTo),
  REASSIGN_OWNED(1, Grants::reassignOwned),

  CREATE_SCHEMA(1, Definitions::schema),
  CREATE_TABLE(3, Definitions::table),
  CREATE_TABLE_AS(2, Definitions::tableAs),
  CREATE_INDEX(2, Definitions::index),
  CREATE_VIEW(5, Definitions::view),
  CREATE_MATERIALIZED_VIEW(2, Definitions::materializedView),
  CREATE_SEQUENCE(2, Definitions::sequence),
  CREATE_TYPE(2, Definitions::type),
  CREATE_FUNCTION(4, Routines::function),
  CREATE_PROCEDURE(3, Routines::procedure),
  CREATE_TRIGGER_FUNCTION(2, Routines::triggerFunction),
  CREATE_TRIGGER(4, Routines::trigger),
  CREATE_TRIGGER_ON_VIEW(2, Routines::insteadOf),
  DROP_TRIGGER(2, Routines::dropTrigger),
  ALTER_TABLE(3, Definitions::alterTable),
  ALTER_OTHER(3, Definitions::alterOther),
  RENAME(3, Definitions::rename),
  SET_SCHEMA(3, Definitions::setSchema),
  COMMENT(3, Definitions::comment),
  DROP(4, Definitions::drop),

  SELECT(10, Uses::select),
  SELECT_VIEW(10, Uses::selectView),
  SELECT_FUNCTION(6, Uses::selectFunction),
  INSERT(8, Uses::insert),
  INSERT_INTO_VIEW(3, Uses::insertIntoView),
  UPDATE(8, Uses::update),
  UPSERT(4, Uses::upsert),
  MERGE(2, Uses::merge),
  DELETE(6, Uses::delete),
  TRUNCATE(3, Uses::truncate),
  REFRESH(2, Uses::refresh),
  NEXTVAL(3, Uses::nextval),
  SETVAL(2, Uses::setval),
  CALL(6, Uses::call);

  final int weight;

  @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
  final Function<Choices, String> generator;

  Kind(int weight, Function<Choices, String> generator) {
    this.weight = weight;
    this.generator = generator;
  }
}
