package dev.lockstep.sql.pipeline.statement;

/**
 * The rights for a statement whose SQL does not show them, as after routines were folded into it.
 *
 * @param sql the part for which the caller needs rights: the translation without triggers and
 *     without the bodies of SECURITY DEFINER functions. It is empty for a definition
 * @param rights all that is needed besides
 */
public record CallerView(String sql, RequiredRights rights) {}
