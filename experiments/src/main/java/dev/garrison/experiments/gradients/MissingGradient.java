package dev.garrison.experiments.gradients;

import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns TensorFlow's failure to differentiate a graph into one line with a remedy. */
final class MissingGradient {
  private static final Pattern OPERATION = Pattern.compile("No gradient defined for op: (\\w+)");

  private MissingGradient() {}

  static UserException of(RuntimeException failure) {
    String reason = Reason.of(failure).lines().findFirst().orElse("");
    Matcher operation = OPERATION.matcher(reason);
    return new UserException(
        operation.find()
            ? "TensorFlow Java has no gradient of %s; %s"
                .formatted(operation.group(1), remedy(operation.group(1)))
            : "TensorFlow cannot differentiate it (%s); write that part with simpler operations"
                .formatted(reason),
        failure);
  }

  private static String remedy(String type) {
    return switch (type) {
      case "OnesLike" -> "write tf.stopGradient(tf.onesLike(x))";
      case "EnsureShape" -> "use tf.reshape";
      case "Xlogy" -> "write tf.math.mul(x, tf.math.log(y))";
      case "EuclideanNorm" -> "take the square root of the sum of the squares";
      case "SegmentMean" -> "divide tf.math.unsortedSegmentSum by the segments' sizes";
      case "TopKV2" ->
          "take its indices from tf.stopGradient(x), and select the values with tf.oneHot or tf.gather";
      case "If", "StatelessIf" -> "compute both branches, and choose with tf.select";
      case "BlockLSTM", "BlockLSTMV2" -> "unroll the cell with matMul, sigmoid and tanh";
      case "Conv3D" -> "add up a tf.nn.conv2d for each slice of the kernel";
      default ->
          "write it with simpler operations, put tf.stopGradient around it if it needs no gradient, or export the model from Keras";
    };
  }
}
