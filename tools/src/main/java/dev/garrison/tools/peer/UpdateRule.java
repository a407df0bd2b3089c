package dev.garrison.tools.peer;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A method and its options, as arguments of the runner's plugins.
 *
 * @param options without those that the method ignores
 * @param earlier whether the run began under a release in which DSgd was gossip, and sgd and adam
 *     took no arguments
 */
record UpdateRule(Method method, OptionValues options, boolean earlier) {
  /** The rule of the run in a folder, which keeps the meaning that it began with. */
  static UpdateRule of(Method method, OptionValues options, Path dir) {
    boolean changes =
        Stream.of("overwrite", "momentum", "weight_decay", "betas", "eps").anyMatch(options::has);
    return new UpdateRule(
        method,
        options,
        !changes
            && SavedRun.findIntact(dir)
                .filter(run -> isEarlier(method, run.options()))
                .isPresent());
  }

  private static boolean isEarlier(Method method, OptionValues saved) {
    return method == Method.DSGD
        ? saved.text("trainer").orElse("").contains(",algorithm:gossip,")
        : saved.text("optimizer").orElse("").equals(method.label);
  }

  /** For one node alone. */
  String optimizer() {
    if (earlier) {
      return method.label;
    } else if (method == Method.SGD) {
      return momentum() == 0
          ? "sgdw,weight-decay:" + decay()
          : "momentum,momentum:%s,nesterov:%s,weight-decay:%s"
              .formatted(momentum(), options.has("nesterov"), decay());
    }
    List<String> betas = options.has("betas") ? options.all("betas") : List.of("0.9", "0.999");
    if (betas.size() != 2) {
      throw UserException.expected("betas", "two numbers", String.join(" ", betas));
    }
    return "adam,adam-beta1:%s,adam-beta2:%s,opt-epsilon:%s,weight-decay:%s"
        .formatted(
            share(options.with("betas", betas.get(0)), "betas"),
            share(options.with("betas", betas.get(1)), "betas"),
            positive("eps", 1e-8),
            decay());
  }

  /** For nodes together: the trainer's arguments from the algorithm's name on. */
  String algorithm() {
    if (method == Method.DSGD) {
      return earlier ? "gossip" : "stale-gossip,weights:uniform";
    }
    String name = method == Method.PDMM ? "pdmm-isvr" : "admm-isvr";
    return options.has("piw") || options.has("use_gcoef")
        ? "(%s,piw:%s)".formatted(name, piw())
        : name;
  }

  /** λ of the term λ/2·‖w‖². The loss's and the optimizer's have the same gradient, so they add. */
  String decay() {
    double sum = notNegative("l2_lambda", 0.001) + notNegative("weight_decay", 0);
    return options.has("weight_decay")
        ? Double.toString(sum)
        : options.text("l2_lambda").orElse("0.001");
  }

  double momentum() {
    return share(options, "momentum");
  }

  /**
   * The learning rate, times every constant factor on the gradient.
   *
   * @param round local steps K between two exchanges
   * @param degree the node's number E of edges
   */
  String rate(int round, int degree) {
    double factor = 1 - share(options, "dampening");
    if (method == Method.DSGD) {
      // A worker's momentum is a mean of gradients, and PyTorch's a sum
      factor /= 1 - momentum();
    } else if (options.has("use_gcoef")) {
      factor *= round / (round * (degree + 1.0) - piw() * degree);
    }
    return factor == 1
        ? options.text("lr").orElse("0.002")
        : Float.toString((float) (factor * notNegative("lr", 0.002)));
  }

  private double piw() {
    double piw = options.real("piw", 1);
    if (piw != 0.5 && piw != 1 && piw != 2) {
      throw UserException.expected("piw", "0.5, 1 or 2", piw);
    }
    return piw;
  }

  private double positive(String option, double fallback) {
    double value = options.real(option, fallback);
    if (value <= 0) {
      throw UserException.expected(option, "a number > 0", value);
    }
    return value;
  }

  private double notNegative(String option, double fallback) {
    double value = options.real(option, fallback);
    if (value < 0) {
      throw UserException.expected(option, "a number >= 0", value);
    }
    return value;
  }

  private static double share(OptionValues options, String option) {
    double value = options.real(option, 0);
    if (value < 0 || value >= 1) {
      throw UserException.expected(option, "a number in [0, 1)", value);
    }
    return value;
  }
}
