package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.catalog.TableIndexes;
import dev.lockstep.sql.lower.rewrite.Assumption;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.rewrite.Rewrites;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of one lowering of a statement, and the services that depend on it. */
public final class Context {
  private final Parameters parameters;
  private final Rewrites rewrites;
  private final Conversions conversions = new Conversions(this);
  private final Comparisons comparisons = new Comparisons(this);
  private final LongDecimals longDecimals = new LongDecimals(this);
  private final DecimalOrder decimalOrder = new DecimalOrder(this);
  private final Zones zones = new Zones(this);
  private final Representation usual = new Representation(this);
  private final List<Representation> representations =
      List.of(
          new JsonValues(this),
          new ArrayValues(this),
          new EnumValues(this),
          new BytesValues(this),
          new CitextValues(this),
          new InstantRanges(this),
          new IntervalValues(this));

  private Site site;
  private boolean isCheck;
  private boolean computesResults;
  private boolean isInMessage;
  private boolean keepsUsualForms;
  private boolean hasAnalyticalForm;

  public Context(Site site, Parameters parameters, Rewrites rewrites) {
    this.rewrites = rewrites;
    this.site = site;
    this.parameters = parameters;
  }

  public Site site() {
    return site;
  }

  public void moveTo(Site other) {
    site = other;
  }

  public Parameters parameters() {
    return parameters;
  }

  /** Whether a rule may change the SQL. None changes SQL that is stored in the schema. */
  public boolean allows(RewriteRule rule) {
    return site.destination() == Site.Destination.STATEMENT
        && !site.isStored()
        && rewrites.allows(rule)
        && (!keepsUsualForms || rule == RewriteRule.OPTIONAL_FILTER);
  }

  /** Switches off the rules that give a condition other SQL than a stored definition has. */
  public void setKeepsUsualForms(boolean value) {
    keepsUsualForms = value;
  }

  /** Like {@link #allows}, and records the rule as applied. So ask this last. */
  public boolean applies(RewriteRule rule) {
    return allows(rule) && rewrites.apply(rule);
  }

  /** Like {@link #allows}, for a rule that only helps where an index may be searched. */
  public boolean searches(RewriteRule rule) {
    return allows(rule) && !computesResults;
  }

  /** Whether the SQL may rely on an assumption. If not, a variant of the statement may. */
  public boolean assumes(Assumption assumption) {
    return rewrites.assume(assumption);
  }

  public TableIndexes indexes() {
    return site.catalog().indexes();
  }

  public Conversions conversions() {
    return conversions;
  }

  public LongDecimals longDecimals() {
    return longDecimals;
  }

  public DecimalOrder decimalOrder() {
    return decimalOrder;
  }

  public SingleReals singleReals() {
    return new SingleReals(this);
  }

  public Zones zones() {
    return zones;
  }

  public Comparisons comparisons() {
    return comparisons;
  }

  /** Returns the representation of a custom type. */
  public Representation representation(SqlType type) {
    return representations.stream().filter(each -> each.owns(type)).findFirst().orElse(usual);
  }

  /** Returns the SQL to sort by in place of a value, or null if the value itself will do. */
  public @Nullable String sortKey(Operand value) throws StatementException {
    if (value.isLong()) {
      return decimalOrder.key(value);
    }
    return value.is(Kind.CUSTOM)
        ? representation(value.type()).sortKey(value)
        : CollationKeys.sortKey(value, site);
  }

  /** Whether Calcite will translate the SQL further. It needs each column with its table. */
  public boolean hasAnalyticalForm() {
    return hasAnalyticalForm;
  }

  public void noteAnalyticalForm() {
    hasAnalyticalForm = true;
  }

  /** Whether the SQL is the condition of a CHECK constraint. */
  public boolean isCheck() {
    return isCheck;
  }

  public void setCheck(boolean value) {
    isCheck = value;
  }

  /** Whether a select list, SET or a use of grouping sets is lowered. No index serves those. */
  public boolean computesResults() {
    return computesResults;
  }

  public void setComputesResults(boolean value) {
    computesResults = value;
  }

  /** Whether the value goes into the message of a RAISE, and so may lack trailing zeros. */
  public boolean isInMessage() {
    return isInMessage;
  }

  public void setInMessage(boolean value) {
    isInMessage = value;
  }
}
