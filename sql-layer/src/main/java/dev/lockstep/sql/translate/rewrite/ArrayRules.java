package dev.lockstep.sql.translate.rewrite;

import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.CustomType;

/** Binds the expressions of an {@link ArrayType}. */
final class ArrayRules extends TypeRules {
  ArrayRules(RewriteContext context, CustomRules all) {
    super(context, all);
  }

  @Override
  boolean owns(CustomType type) {
    return type instanceof ArrayType;
  }
}
