package dev.lockstep.sql.translate.rewrite;

import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.EnumType;

/** Binds the expressions of an {@link EnumType}. */
final class EnumRules extends TypeRules {
  EnumRules(RewriteContext context, CustomRules all) {
    super(context, all);
  }

  @Override
  boolean owns(CustomType type) {
    return type instanceof EnumType;
  }
}
