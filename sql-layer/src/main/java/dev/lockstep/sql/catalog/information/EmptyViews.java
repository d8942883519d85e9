package dev.lockstep.sql.catalog.information;

import java.util.List;

/** The views of {@code pg_catalog} about what a user cannot create. Tools ask for them anyway. */
final class EmptyViews {
  /**
   * A view, with the OID that it has in PostgreSQL 15.
   *
   * @param declaration the columns. One without a type after a colon holds OIDs
   */
  record Empty(String name, int number, String declaration) {
    View<?> columns() {
      View<Object> view = View.empty();
      for (String column : declaration.split(" ", -1)) {
        String[] parts = column.split(":", -1);
        if (parts.length == 1) {
          view.noOids(column);
        } else {
          view.nulls(parts[1], parts[0]);
        }
      }
      return view;
    }
  }

  private static final String DECLARATIONS =
      """
      pg_aggregate 2600 aggfnoid aggkind:TEXT aggnumdirectargs:INTEGER aggtransfn aggfinalfn \
      aggsortop aggtranstype agginitval:TEXT
      pg_available_extensions 12081 name:TEXT default_version:TEXT installed_version:TEXT \
      comment:TEXT
      pg_cast 2605 oid castsource casttarget castfunc castcontext:TEXT castmethod:TEXT
      pg_conversion 2607 oid conname:TEXT connamespace conowner conforencoding:INTEGER \
      contoencoding:INTEGER condefault:BOOLEAN
      pg_event_trigger 3466 oid evtname:TEXT evtevent:TEXT evtowner evtfoid evtenabled:TEXT \
      evttags:TEXT[]
      pg_extension 3079 oid extnamespace extname:TEXT extversion:TEXT extowner \
      extrelocatable:BOOLEAN extconfig:BIGINT[] extcondition:TEXT[]
      pg_foreign_data_wrapper 2328 oid fdwname:TEXT fdwowner fdwhandler fdwvalidator \
      fdwacl:TEXT[] fdwoptions:TEXT[]
      pg_foreign_server 1417 oid srvname:TEXT srvowner srvfdw srvtype:TEXT srvversion:TEXT \
      srvacl:TEXT[] srvoptions:TEXT[]
      pg_foreign_table 3118 ftrelid ftserver ftoptions:TEXT[]
      pg_inherits 2611 inhrelid inhparent inhseqno:INTEGER inhdetachpending:BOOLEAN
      pg_opclass 2616 oid opcname:TEXT opcmethod opcnamespace opcowner opcfamily opcintype \
      opcdefault:BOOLEAN opckeytype
      pg_operator 2617 oid oprname:TEXT oprnamespace oprowner oprkind:TEXT oprleft oprright \
      oprresult oprcode
      pg_opfamily 2753 oid opfname:TEXT opfmethod opfnamespace opfowner
      pg_partitioned_table 3350 partrelid partstrat:TEXT partnatts:INTEGER partdefid \
      partattrs:TEXT partexprs:TEXT
      pg_policies 12018 schemaname:TEXT tablename:TEXT policyname:TEXT permissive:TEXT \
      roles:TEXT[] cmd:TEXT qual:TEXT with_check:TEXT
      pg_policy 3256 oid polname:TEXT polrelid polcmd:TEXT polpermissive:BOOLEAN \
      polroles:BIGINT[] polqual:TEXT polwithcheck:TEXT
      pg_publication 6104 oid pubname:TEXT pubowner puballtables:BOOLEAN pubinsert:BOOLEAN \
      pubupdate:BOOLEAN pubdelete:BOOLEAN pubtruncate:BOOLEAN pubviaroot:BOOLEAN
      pg_publication_rel 6106 oid prpubid prrelid
      pg_rules 12023 schemaname:TEXT tablename:TEXT rulename:TEXT definition:TEXT
      pg_shdescription 2396 objoid classoid description:TEXT
      pg_statistic_ext 3381 oid stxrelid stxname:TEXT stxnamespace stxowner stxkeys:TEXT \
      stxkind:TEXT[]
      pg_user_mapping 1418 oid umuser umserver umoptions:TEXT[]
      """;

  static final List<Empty> ALL =
      DECLARATIONS
          .lines()
          .map(line -> line.split(" ", 3))
          .map(fields -> new Empty(fields[0], Integer.parseInt(fields[1]), fields[2]))
          .toList();

  private EmptyViews() {}
}
