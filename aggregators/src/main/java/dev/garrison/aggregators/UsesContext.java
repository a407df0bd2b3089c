package dev.garrison.aggregators;

import dev.garrison.core.internal.Internal;

/** A rule or pre-aggregator whose arguments, not its constructor, decide what it needs. */
@Internal
public interface UsesContext {
  /** Takes values from the context that has just built this plugin. */
  void use(RuleContext context);
}
