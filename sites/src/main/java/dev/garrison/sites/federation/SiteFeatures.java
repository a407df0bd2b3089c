package dev.garrison.sites.federation;

/** The names that server and site negotiate; docs/protocol.md defines them. */
public final class SiteFeatures {
  /** The site keeps the last model, so that a request can refer to it. */
  public static final String SAME_MODEL = "same-model";

  /** The site checks frozen, tied and local tensors, none of which travel. */
  public static final String HELD_TENSORS = "held-tensors";

  /** The site compares the classes' names with its own. */
  public static final String LABELS = "labels";

  /** The site hands the tensors to its own code in the order that the initial file states. */
  public static final String ORDER = "order";

  /** The site scores models, takes no seat, and is asked for no step. */
  public static final String EVALUATE_ONLY = "evaluate-only";

  /** The site shows the operator's settings to its member, and hands them to its own code. */
  public static final String SETTINGS = "settings";

  /** A site whose privacy budget runs out can wait for the final model, and the run will end. */
  public static final String AWAIT_RESULT = "await-result";

  /** The site reports its loss on validation examples when it is asked to. */
  public static final String VALIDATION = "validation";

  /** The site gives its validation examples each class that it can spare. */
  public static final String VALIDATION_BY_CLASS = "validation-by-class";

  /** The site adds the AUC and the balanced accuracy to its test scores. */
  public static final String METRICS = "metrics";

  /** The site fits the output bias of the model that it keeps to its own examples. */
  public static final String OWN_BIAS = "own-bias";

  /**
   * The site tells how many examples of each class it has, so that the server can undo balanced
   * batches. It scores the server's models as they are.
   */
  public static final String CLASS_COUNTS = "class-counts";

  /** The site knows this argument of the stage momentum. */
  public static final String LOOK_AHEAD = "look-ahead";

  private SiteFeatures() {}
}
