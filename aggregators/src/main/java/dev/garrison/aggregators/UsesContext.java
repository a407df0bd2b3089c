package dev.garrison.aggregators;

/** A rule or pre-aggregator whose arguments, not its constructor, decide what it needs. */
public interface UsesContext {
  /** Takes values from the context that has just built this plugin. */
  void use(RuleContext context);
}
