package dev.garrison.tools.peer;

import dev.garrison.core.OptionValues;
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
              .formatted(momentum(), PeerOptions.NESTEROV.isGiven(options), decay());
    }
    List<Double> betas = PeerOptions.BETAS.get(options);
    return "adam,adam-beta1:%s,adam-beta2:%s,opt-epsilon:%s,weight-decay:%s"
        .formatted(betas.get(0), betas.get(1), PeerOptions.EPS.get(options), decay());
  }

  /** For nodes together: the trainer's arguments from the algorithm's name on. */
  String algorithm() {
    if (method == Method.DSGD) {
      return earlier ? "gossip" : "stale-gossip,weights:uniform";
    }
    String name = method == Method.PDMM ? "pdmm-isvr" : "admm-isvr";
    return PeerOptions.PIW.isGiven(options) || PeerOptions.USE_GCOEF.isGiven(options)
        ? "(%s,piw:%s)".formatted(name, PeerOptions.PIW.get(options))
        : name;
  }

  /** λ of the term λ/2·‖w‖². The loss's and the optimizer's have the same gradient, so they add. */
  String decay() {
    double sum = PeerOptions.L2_LAMBDA.get(options) + PeerOptions.WEIGHT_DECAY.get(options);
    return PeerOptions.WEIGHT_DECAY.isGiven(options)
        ? Double.toString(sum)
        : PeerOptions.L2_LAMBDA.text(options);
  }

  double momentum() {
    return PeerOptions.MOMENTUM.get(options);
  }

  /**
   * The learning rate, times every constant factor on the gradient.
   *
   * @param round local steps K between two exchanges
   * @param degree the node's number E of edges
   */
  String rate(int round, int degree) {
    double factor = 1 - PeerOptions.DAMPENING.get(options);
    if (method == Method.DSGD) {
      // A worker's momentum is a mean of gradients, and PyTorch's a sum
      factor /= 1 - momentum();
    } else if (PeerOptions.USE_GCOEF.isGiven(options)) {
      factor *= round / (round * (degree + 1.0) - PeerOptions.PIW.get(options) * degree);
    }
    return factor == 1
        ? PeerOptions.LR.text(options)
        : Float.toString((float) (factor * PeerOptions.LR.get(options)));
  }
}
