package dev.garrison.experiments.tuning;

import static dev.garrison.experiments.graphs.FloatTensors.values;

import com.google.common.util.concurrent.AtomicLongMap;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Reason;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.tensorflow.Graph;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.exceptions.TFInvalidArgumentException;
import org.tensorflow.exceptions.TFUnimplementedException;
import org.tensorflow.exceptions.TensorFlowException;
import org.tensorflow.proto.ConfigProto;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.types.TFloat32;

/**
 * Computes evaluations and predictions. Where TensorFlow uses oneDNN by itself, batches 1, 2, 4, 8,
 * … of each size are compared with {@link PlainKernels}, since untrained weights can hide a fault.
 * Any thread.
 */
public final class ForwardSession implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();

  /** Outputs are continuous in the roundings, which stay a hundred times below this. */
  private static final double TOLERANCE = 1e-3;

  /** A loss near 0 is the difference of much larger numbers. */
  private static final double FLOOR = 1;

  private final GraphSession fast;
  private final Optional<GraphSession> plain;
  private final Fallbacks fallbacks;
  private final AtomicLongMap<Integer> batches = AtomicLongMap.create();

  ForwardSession(GraphSession fast, Optional<GraphSession> plain, Fallbacks fallbacks) {
    this.fast = fast;
    this.plain = plain;
    this.fallbacks = fallbacks;
  }

  /**
   * Opens a graph, which the caller closes after this.
   *
   * @param checked false for a bundled model
   */
  public static ForwardSession of(
      Graph graph, ConfigProto config, boolean checked, Fallbacks fallbacks) {
    Function<Graph, Session> open = own -> new Session(own, config);
    if (!checked || PlainKernels.areDefault(config)) {
      return new ForwardSession(GraphSession.of(graph, open), Optional.empty(), fallbacks);
    }
    return new ForwardSession(
        GraphSession.of(PlainKernels.whereFaulty(graph), open),
        Optional.of(GraphSession.of(PlainKernels.everywhere(graph.toGraphDef()), open)),
        fallbacks);
  }

  /**
   * Whether an exported graph has what no bundled model has: functions, or the strides of {@link
   * NarrowConvolutions}.
   */
  public static boolean needsCheck(GraphDef graph) {
    return graph.getLibrary().getFunctionCount() > 0
        || graph.getNodeList().stream().anyMatch(NarrowConvolutions::hasTheStrides);
  }

  /**
   * Computes one batch. The caller closes the result.
   *
   * @param request feeds and fetches by name; may be called twice
   */
  public Result run(int examples, UnaryOperator<Session.Runner> request) {
    if (plain.isEmpty()) {
      return run(fast, request);
    }
    String computation = "outputs of " + examples + " examples";
    if (fallbacks.has(computation)) {
      return run(plain.get(), request);
    }
    Result result = run(fast, request);
    if (Long.bitCount(batches.incrementAndGet(examples)) == 1) {
      double deviation = deviation(result, request);
      if (deviation > TOLERANCE) {
        result.close();
        fallbacks.add(computation, Deviation.text(deviation));
        return run(plain.get(), request);
      }
    }
    return result;
  }

  /** Counts the batches from the first again, since another run has other weights. */
  public void checkAnew() {
    batches.clear();
  }

  private static Result run(GraphSession in, UnaryOperator<Session.Runner> request) {
    return request.apply(in.session().runner()).run();
  }

  private double deviation(Result actual, UnaryOperator<Session.Runner> request) {
    double largest = 0;
    try (Result reference = run(plain.orElseThrow(), request)) {
      for (int k = 0; k < reference.size(); k++) {
        if (reference.get(k) instanceof TFloat32 expected && Vectors.allFinite(values(expected))) {
          largest = Math.max(largest, Deviation.of(values(expected), values(actual.get(k)), FLOOR));
        }
      }
    } catch (TensorFlowException | TFInvalidArgumentException | TFUnimplementedException e) {
      if (batches.sum() == 1) {
        LOG.warn(
            "the outputs are not checked, since only oneDNN computes this model: {}",
            Reason.of(e).lines().findFirst().orElse(""));
      }
    }
    return largest;
  }

  @Override
  public void close() {
    fast.close();
    plain.ifPresent(GraphSession::close);
  }
}
