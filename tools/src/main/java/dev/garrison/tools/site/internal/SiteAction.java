package dev.garrison.tools.site.internal;

import com.google.common.base.Ascii;
import com.google.common.base.Enums;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dev.garrison.cluster.internal.site.SitePolicy;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.internal.Escape;
import dev.garrison.runner.internal.Terminal;
import java.util.List;
import org.apache.commons.cli.Options;

/** The actions of {@code garrison site}, with their options. */
enum SiteAction {
  INVITE(List.of("NAME"), "federation", "address", "out", "expires"),
  JOIN(
      List.of("INVITATION"),
      "home",
      "data",
      "proxy",
      "max-wait",
      "max-parameters",
      "plugins",
      "trusted",
      "use-gpu",
      "local-attack"),
  LIST(List.of(), "federation"),
  REVOKE(List.of("NAME"), "federation");

  private static final String HEADER =
      """
      Manages sites: parties that keep their own data and dial the server.

      garrison site invite NAME --federation DIR --address HOST:PORT
      garrison site join INVITATION --home DIR --data SPEC
      garrison site list --federation DIR
      garrison site revoke NAME --federation DIR

      Options:""";
  private static final String FOOTER =
      "\nThe server is garrison train --sites DIR --listen HOST:PORT. It sees each update, and updates can reveal data."
          + " Exit status: 0 done, or the run is complete; 1 the machine failed, or --max-wait ran out; 2 a mistake or a refusal; 130 left by a signal.";

  private final ImmutableList<String> operands;
  private final ImmutableSet<String> options;

  SiteAction(List<String> operands, String... options) {
    this.operands = ImmutableList.copyOf(operands);
    this.options = ImmutableSet.copyOf(options);
  }

  static Options options() {
    OptionSet all = OptionSet.withHelp();
    all.group("At the server");
    all.one("federation", "DIR", "the federation's folder; the first invitation creates it");
    all.one("address", "HOST:PORT", "invite: where the site will reach the server");
    all.one("out", "FILE", "invite: the invitation, a secret; default NAME.invite");
    all.one("expires", "TIME", "invite: how long it can be used, like 2h; default 7d");
    all.group("At a site, with join");
    all.one("home", "DIR", "a private folder for the site's key");
    all.one("data", "SPEC", "csv,file:PATH or npz,file:PATH or imagenet,data-dir:PATH");
    all.one("proxy", "URL", "an HTTP proxy, or none; default: https_proxy and no_proxy");
    all.one("max-wait", "TIME", "give up after so long without a seat; default: never");
    all.one("max-parameters", "D", "refuse a larger model; default " + SitePolicy.MAX_PARAMETERS);
    all.many("plugins", "PATH", "jars and class folders with plugins of your own");
    all.flag("trusted", "let the server's SavedModel use files and the network");
    all.flag("use-gpu", "use TensorFlow's GPU devices if there are any");
    all.one("local-attack", "NAME", "misbehave, for a drill");
    return all.options();
  }

  static String help() {
    return HelpText.of(
        Terminal.pageWidth(),
        "garrison site invite|join|list|revoke [options]",
        HEADER,
        options(),
        FOOTER);
  }

  /** The action of a command line, which must have no words of another. */
  static SiteAction of(Arguments given) {
    String word = given.operand(0, "ACTION", "give invite, join, list or revoke");
    SiteAction action =
        Enums.getIfPresent(SiteAction.class, Ascii.toUpperCase(word))
            .toJavaUtil()
            .orElseThrow(
                () ->
                    new UserException(
                        "unknown action \"%s\"; give invite, join, list or revoke"
                            .formatted(Escape.excerpt(word))));
    for (String option : given.given()) {
      if (!action.options.contains(option)) {
        throw UserException.option(option, "has no meaning with " + word + "; leave it out");
      }
    }
    if (given.operands().size() != 1 + action.operands.size()) {
      throw new UserException(
          "%s: expected %s after it; see --help"
              .formatted(word, Iterables.getFirst(action.operands, "only options")));
    }
    return action;
  }
}
