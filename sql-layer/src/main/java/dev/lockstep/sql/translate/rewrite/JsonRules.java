package dev.lockstep.sql.translate.rewrite;

import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.JsonType;

/** Binds the expressions of an {@link JsonType}. */
final class JsonRules extends TypeRules {
  JsonRules(RewriteContext context, CustomRules all) {
    super(context, all);
  }

  @Override
  boolean owns(CustomType type) {
    return type instanceof JsonType;
  }
}
