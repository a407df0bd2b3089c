package dev.garrison.experiments.device;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.tensorflow.exceptions.TFResourceExhaustedException;
import org.tensorflow.proto.AttrValue;
import org.tensorflow.proto.ConfigProto;
import org.tensorflow.proto.FunctionDefLibrary;
import org.tensorflow.proto.OpDef;
import org.tensorflow.proto.RewriterConfig;

/**
 * A function on a {@link TensorFlowDevice}, which lasts as long as that. If XLA is to compile it
 * and refuses, it runs on TensorFlow's own kernels from then on. Thread-safe.
 */
public final class DeviceFunction {
  private static final Logger LOG = LogManager.getLogger(DeviceFunction.class);

  private static final ImmutableMap<String, AttrValue> COMPILED =
      ImmutableMap.of("_XlaMustCompile", AttrValue.newBuilder().setB(true).build());

  /** The order of operations decides with which term a sum begins, and processors would vary it. */
  private static final ImmutableMap<String, AttrValue> IN_ORDER =
      ImmutableMap.of(
          "executor_type",
          AttrValue.newBuilder().setS(ByteString.copyFromUtf8("SINGLE_THREADED_EXECUTOR")).build());

  /** What that executor cannot run. */
  private static final Pattern UNORDERED = Pattern.compile("Switch|Merge|Enter|Ref.*|Accumulate.*");

  /** XLA makes these reproducible by a loop on the host, with a turn for each index. */
  private static final Pattern SLOW_IF_COMPILED = Pattern.compile(".*(Scatter|SegmentSum).*");

  private static final Pattern CONVOLUTION = Pattern.compile("Conv[23]D");

  private final EagerContext context;
  private final String name;
  private final String description;
  private final int results;
  private final ImmutableMap<String, AttrValue> plain;
  private volatile boolean isCompiled;

  /**
   * @param library ends with the function
   * @param description what the log calls it
   */
  DeviceFunction(
      EagerContext context, FunctionDefLibrary library, String description, boolean compile) {
    this.context = context;
    this.description = description;
    OpDef signature = library.getFunctionList().getLast().getSignature();
    name = signature.getName();
    results = signature.getOutputArgCount();
    library.getFunctionList().forEach(context::add);
    isCompiled = compile && !has(library, SLOW_IF_COMPILED);
    if (context.isGpu) {
      plain = has(library, CONVOLUTION) ? channelsFirst() : ImmutableMap.of();
    } else {
      plain = has(library, UNORDERED) ? ImmutableMap.of() : IN_ORDER;
    }
  }

  private static boolean has(FunctionDefLibrary library, Pattern operations) {
    return library.getFunctionList().stream()
        .flatMap(function -> function.getNodeDefList().stream())
        .anyMatch(node -> operations.matcher(node.getOp()).matches());
  }

  /**
   * Turns on the graph optimizer, which lays images out for cuDNN, but lets it change no
   * arithmetic.
   */
  private static ImmutableMap<String, AttrValue> channelsFirst() {
    ConfigProto.Builder config = ConfigProto.newBuilder().setAllowSoftPlacement(true);
    config
        .getGraphOptionsBuilder()
        .getRewriteOptionsBuilder()
        .setRemapping(RewriterConfig.Toggle.OFF)
        .setArithmeticOptimization(RewriterConfig.Toggle.OFF)
        .setMetaOptimizerTimeoutMs(-1);
    return ImmutableMap.of(
        "config_proto", AttrValue.newBuilder().setS(config.build().toByteString()).build());
  }

  /** Launches the function, and returns its results, which the caller closes. */
  public List<DeviceTensor> call(List<DeviceTensor> inputs) {
    if (!isCompiled) {
      return context.execute(name, plain, inputs, results);
    }
    try {
      return context.execute(name, COMPILED, inputs, results);
    } catch (RuntimeException refusal) {
      // The bits must not depend on how much memory happens to be free
      if (lacksMemory(refusal)) {
        throw refusal;
      }
      List<DeviceTensor> computed = context.execute(name, plain, inputs, results);
      isCompiled = false;
      String reason = String.valueOf(refusal.getMessage()).lines().findFirst().orElse("");
      LOG.info(
          "XLA does not compile {}, which is therefore slower: {}",
          description,
          Ascii.truncate(reason, 300, "..."));
      return computed;
    }
  }

  private static boolean lacksMemory(RuntimeException failure) {
    return failure instanceof TFResourceExhaustedException
        || String.valueOf(failure.getMessage()).contains("RESOURCE_EXHAUSTED");
  }

  boolean isCompiled() {
    return isCompiled;
  }
}
