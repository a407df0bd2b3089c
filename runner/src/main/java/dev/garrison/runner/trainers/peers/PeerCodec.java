package dev.garrison.runner.trainers.peers;

import dev.garrison.aggregators.CoordinateWise;
import dev.garrison.aggregators.NeedsDenseRows;
import dev.garrison.aggregators.gossip.AgreementMethod;
import dev.garrison.aggregators.gossip.DualMethod;
import dev.garrison.aggregators.gossip.LossMethod;
import dev.garrison.aggregators.gossip.PeerAlgorithm;
import dev.garrison.aggregators.gossip.rules.Robust;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.runner.defence.DenseRows;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.server.SparseRows;

/** Which codecs go with which algorithm. */
final class PeerCodec {
  private PeerCodec() {}

  /**
   * Builds the codec.
   *
   * @param named the algorithm as the user named it
   * @throws UserException if the algorithm cannot work with it
   */
  static Codec of(TrainerParts parts, PluginSpec named, PeerAlgorithm algorithm, Network network) {
    PluginRegistry registry = parts.registry();
    PluginSpec spec = parts.config().codec();
    Codec codec = ChosenCodec.of(registry, spec).codec();
    boolean sparse = codec instanceof SparseCodec;
    if (codec.packsSigns()
        || algorithm instanceof AgreementMethod && (sparse || !codec.isPlain())
        || algorithm instanceof LossMethod && sparse
        || algorithm instanceof DualMethod && !codec.isPlain() && network.only().isEmpty()) {
      throw Flags.CODEC.refusal(
          "%s does not carry what nodes of %s say in one process; take float32"
              .formatted(spec.name(), named.name()));
    }
    // Their lies are models, and only a whole exchange turns those into dual variables
    if (sparse && algorithm instanceof DualMethod && !network.silent().isEmpty()) {
      throw Flags.CODEC.refusal(
          "%s does not carry the lies of colluding nodes under %s; take float32"
              .formatted(spec.name(), named.name()));
    }
    if (codec instanceof SparseCodec some
        && !some.sharesMask()
        && isByCoordinate(registry, algorithm)) {
      String problem =
          "neighbours send different coordinates with %s, so %s would hardly mix; take rand-k"
              .formatted(spec.name(), named);
      if (isRefused(registry, algorithm)) {
        throw Flags.CODEC.refusal(problem);
      }
      SparseRows.warn(parts, problem);
    } else if (codec instanceof SparseCodec some) {
      SparseRows.warnOfZeros(some, parts);
    }
    return codec;
  }

  private static boolean isByCoordinate(PluginRegistry registry, PeerAlgorithm algorithm) {
    return algorithm.getClass().isAnnotationPresent(NeedsDenseRows.class)
        || algorithm.getClass().isAnnotationPresent(CoordinateWise.class)
        || algorithm instanceof Robust robust && DenseRows.isByCoordinate(registry, robust.inner());
  }

  /** A user's own algorithm only gets a warning, since runs with it were stored. */
  private static boolean isRefused(PluginRegistry registry, PeerAlgorithm algorithm) {
    return algorithm instanceof Robust robust
        ? DenseRows.isRefused(registry, robust.inner())
        : algorithm.getClass().getPackageName().equals(Robust.class.getPackageName());
  }
}
