package dev.garrison.runner.pages;

import dev.garrison.results.suspects.Concern;

/** Tells a newcomer what a finding's label means, and what to do next. */
final class ConcernAdvice {
  private ConcernAdvice() {}

  /**
   * @param noun worker or site
   * @param realSites whether the operator can revoke one
   */
  static String of(Concern concern, String noun, boolean realSites) {
    String removal =
        realSites
            ? "If you find no such cause, remove the site with garrison site revoke."
            : "If you find no such cause, train without that machine.";
    return switch (concern) {
      case OPPOSED_OR_OVERSIZED ->
          """
          Each %s proposes an update of the model at every step. Opposed or oversized means that \
          its proposals pointed against the majority's, or were far larger. An attack does that, \
          and so do wrong units, swapped labels and data of mostly one class. Check its data, and \
          that --f is at least the number of faulty %ss. %s"""
              .formatted(noun, noun, removal);
      case DEFECTIVE ->
          """
          Defective means that a %s sent values that are no finite numbers or malformed messages, \
          or lost a vote or an audit. Check its log, its hardware and its software. %s"""
              .formatted(noun, removal);
      case UNUSUAL ->
          """
          An unusual %s may be an honest one whose data the defence suppresses. Check how well the \
          model does on its data before you act."""
              .formatted(noun);
      case ABSENT ->
          """
          An absent %s missed many steps, so the model has learnt less from its data. Check its \
          machine and its connection, or raise --step-timeout."""
              .formatted(noun);
    };
  }
}
