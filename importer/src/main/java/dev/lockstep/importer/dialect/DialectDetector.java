package dev.lockstep.importer.dialect;

import dev.lockstep.importer.api.DumpDialect;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects whether an SQL file is for PostgreSQL, MySQL or SQLite. Searches the start of the file
 * for a dump tool's header comment, or else for syntax that SQLite does not have. String literals
 * are ignored.
 */
public final class DialectDetector {
  private static final int HEAD_BYTES = 1 << 18;
  private static final int BANNER_CHARS = 2_000;

  private static final Pattern POSTGRESQL_BANNER =
      Pattern.compile("(?i)postgresql database (?:cluster )?dump");
  private static final Pattern MYSQL_BANNER =
      Pattern.compile("(?i)-- (?:mysql|mariadb|phpmyadmin sql) dump");

  /**
   * Matches PostgreSQL-specific syntax in the normalized SQL that {@link #outline} returns. The
   * next pattern does the same for MySQL.
   */
  private static final Pattern POSTGRESQL_SYNTAX =
      Pattern.compile(
          "; SET (?:STATEMENT_TIMEOUT|CLIENT_ENCODING|STANDARD_CONFORMING_STRINGS|SEARCH_PATH) "
              + "|; \\\\ (?:C|CONNECT|RESTRICT) |; COPY |; CREATE (?:EXTENSION|DOMAIN|TYPE) "
              + "| (?:TABLE|INTO|EXISTS) \"?PUBLIC \\. |; SELECT PG_CATALOG \\. "
              + "|; ALTER TABLE ONLY \\S+ (?:\\.|ADD|ALTER) ");

  private static final Pattern MYSQL_SYNTAX =
      Pattern.compile(
          "; (?:#|USE |LOCK TABLES |DELIMITER )| \\) ENGINE = "
              + "|; SET (?:NAMES \\w|FOREIGN_KEY_CHECKS |SQL_MODE |TIME_ZONE |@)"
              + "|; (?:CREATE|DROP) (?:DATABASE|SCHEMA) (?:IF (?:NOT )?EXISTS )?`");

  private DialectDetector() {}

  /**
   * The dialect of a file, or SQLite's if nothing points to another one.
   *
   * @throws ImportException if the file is a compressed or binary dump
   */
  public static DumpDialect detect(Path file) throws IOException, ImportException {
    String head;
    try (InputStream in = Files.newInputStream(file)) {
      head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
    }
    refuseArchive(file, head);
    // Strip the byte order mark and the zero bytes of UTF-16. SQL keywords then read as plain
    // ASCII, whatever the file's encoding.
    String text = head.replaceAll("\0|^[^ -~\\s]+", "").strip();
    List<SqlToken> tokens = SqlTokens.of(text);
    String banner = tokens.isEmpty() || tokens.get(0).start() > 0 ? comments(text, tokens) : "";
    if (POSTGRESQL_BANNER.matcher(banner).find()) {
      return DumpDialect.postgresql;
    }
    String outline = outline(text, tokens);
    if (MYSQL_BANNER.matcher(banner).find()) {
      return DumpDialect.mysql;
    }
    // If the file has both PostgreSQL and MySQL syntax, choose the dialect that appears first. A
    // later match may be inside row data whose quoting SQLite's tokenizer has misread.
    int postgres = firstMatch(POSTGRESQL_SYNTAX, outline);
    int mySql = firstMatch(MYSQL_SYNTAX, outline);
    if (postgres == mySql) {
      return DumpDialect.sqlite;
    }
    return postgres < mySql ? DumpDialect.postgresql : DumpDialect.mysql;
  }

  private static int firstMatch(Pattern syntax, String outline) {
    Matcher match = syntax.matcher(outline);
    return match.find() ? match.start() : Integer.MAX_VALUE;
  }

  private static void refuseArchive(Path file, String head) throws ImportException {
    if (head.startsWith("PGDMP") || head.startsWith("toc.dat\0")) {
      throw new ImportException(
          file
              + " is not in pg_dump's plain format; convert it with 'pg_restore --file dump.sql"
              + " FILE'");
    }
    if (head.startsWith("\u001F\u008B") || head.startsWith("PK\3\4")) {
      throw new ImportException(file + " is compressed; unpack it first");
    }
  }

  /**
   * Returns the SQL comments near the beginning of the text, concatenated. Dump tools write their
   * name there.
   */
  private static String comments(String text, List<SqlToken> tokens) {
    StringBuilder comments = new StringBuilder();
    int end = 0;
    for (int i = 0; i < tokens.size() && end < BANNER_CHARS; i++) {
      comments.append(text, end, tokens.get(i).start());
      end = tokens.get(i).end();
    }
    return tokens.isEmpty() ? text : comments.toString();
  }

  /**
   * Normalizes SQL for pattern matching: returns the tokens in upper case, separated by spaces,
   * without the content of string literals.
   */
  private static String outline(String text, List<SqlToken> tokens) {
    StringBuilder outline = new StringBuilder("; ");
    for (SqlToken token : tokens) {
      String word =
          switch (token.type()) {
            case STRING -> "'";
            case QUOTED -> text.charAt(token.start()) + token.unquoted(text).replace(' ', '_');
            default -> token.unquoted(text);
          };
      outline.append(SqlNames.upper(word)).append(' ');
    }
    return outline.toString();
  }
}
