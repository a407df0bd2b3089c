package dev.garrison.tools.site;

import com.google.common.base.Ascii;
import com.google.common.base.Enums;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.text.Escape;
import java.util.List;

/** The actions of {@code garrison site}, with their options. */
enum SiteAction {
  SUMMARY(List.of(), SiteOptions.DATA, SiteOptions.MIN_COUNT, SiteOptions.OUT),
  MERGE(List.of("SUMMARY..."), SiteOptions.F, SiteOptions.OUT),
  INVITE(
      List.of("NAME..."),
      SiteOptions.FEDERATION,
      SiteOptions.ADDRESS,
      SiteOptions.OUT,
      SiteOptions.EXPIRES),
  JOIN(
      List.of("INVITATION"),
      SiteOptions.HOME,
      SiteOptions.DATA,
      SiteOptions.PROXY,
      SiteOptions.MAX_WAIT,
      SiteOptions.MAX_PARAMETERS,
      SiteOptions.PLUGINS,
      SiteOptions.TRUSTED,
      SiteOptions.USE_GPU,
      SiteOptions.LOCAL_ATTACK,
      SiteOptions.STAY,
      SiteOptions.PERSONAL,
      SiteOptions.MIN_BATCH,
      SiteOptions.MIN_ROWS,
      SiteOptions.MAX_STEPS,
      SiteOptions.APPROVE,
      SiteOptions.NO_APPROVE,
      SiteOptions.EVALUATE_ONLY,
      SiteOptions.NO_EVALUATE_ONLY,
      SiteOptions.PRIVACY_BUDGET,
      SiteOptions.BUDGET_PER_RUN,
      SiteOptions.CLASS_WEIGHTS,
      SiteOptions.ANSWER_TIME),
  APPROVE(List.of("ID"), SiteOptions.HOME),
  LOG(List.of(), SiteOptions.HOME),
  REPORT(
      List.of(),
      SiteOptions.HOME,
      SiteOptions.DATA,
      SiteOptions.PLUGINS,
      SiteOptions.TRUSTED,
      SiteOptions.USE_GPU,
      SiteOptions.LR,
      SiteOptions.ALONE_STEPS,
      SiteOptions.FINE_TUNE_STEPS,
      SiteOptions.PERSONAL,
      SiteOptions.KEEP),
  LIST(List.of(), SiteOptions.FEDERATION),
  REVOKE(List.of("NAME"), SiteOptions.FEDERATION);

  private final ImmutableList<String> operands;

  @SuppressWarnings("ImmutableEnumChecker") // An option is constant once it is declared
  private final ImmutableList<Option<?>> options;

  SiteAction(List<String> operands, Option<?>... options) {
    this.operands = ImmutableList.copyOf(operands);
    this.options = ImmutableList.copyOf(options);
  }

  /** The action of a command line, which must have no words of another. */
  static SiteAction of(Arguments given) {
    String word =
        given.operand(
            0,
            "ACTION",
            "give rehearse, summary, merge, invite, join, approve, log, report, list or revoke");
    SiteAction action =
        Enums.getIfPresent(SiteAction.class, Ascii.toUpperCase(word))
            .toJavaUtil()
            .orElseThrow(() ->
                new UserException(
                    "unknown action \"%s\"; give rehearse, summary, merge, invite, join, approve, log, report, list or revoke"
                        .formatted(Escape.excerpt(word))));
    Option.refuseOthers(
        given,
        "has no meaning with " + word + "; leave it out",
        action.options.toArray(Option<?>[]::new));
    int count = given.operands().size() - 1;
    boolean fits =
        switch (action) {
          case INVITE, MERGE -> count > 0;
          case APPROVE -> count <= 1;
          default -> count == action.operands.size();
        };
    if (!fits) {
      throw new UserException(
          "%s: expected %s after it; see --help"
              .formatted(word, Iterables.getFirst(action.operands, "only options")));
    }
    return action;
  }
}
