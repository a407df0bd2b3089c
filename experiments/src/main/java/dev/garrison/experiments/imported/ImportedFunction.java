package dev.garrison.experiments.imported;

import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Graphs;
import dev.garrison.experiments.imported.safety.ReachedGraph;
import dev.garrison.experiments.imported.safety.SafeOperations;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.tensorflow.ConcreteFunction;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Signature;
import org.tensorflow.exceptions.TFInvalidArgumentException;
import org.tensorflow.exceptions.TFUnimplementedException;
import org.tensorflow.exceptions.TensorFlowException;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.proto.MetaGraphDef;
import org.tensorflow.proto.SignatureDef;
import org.tensorflow.proto.TensorInfo;

/**
 * One signature of a SavedModel as a function of its inputs. Immutable, any thread.
 *
 * <p>Nothing else of the file is ever run: neither what sets variables up nor what restores them.
 */
record ImportedFunction(String name, SignatureDef signature, GraphDef graph) {

  /**
   * Takes one signature out of a file.
   *
   * @param trusted whether its operations may do more than compute
   * @throws UserException if it is missing, or has an operation that may not run
   */
  static ImportedFunction of(MetaGraphDef file, String name, boolean trusted) {
    SignatureDef signature = file.getSignatureDefMap().get(name);
    if (signature == null) {
      throw new UserException(
          "no signature %s; the file has %s"
              .formatted(
                  name,
                  String.join(
                      ", ", ImmutableSortedSet.copyOf(file.getSignatureDefMap().keySet()))));
    }
    try {
      GraphDef graph =
          ReachedGraph.of(
              file.getGraphDef(),
              Stream.concat(
                      signature.getInputsMap().values().stream(),
                      signature.getOutputsMap().values().stream())
                  .map(TensorInfo::getName)
                  .toList());
      if (!trusted) {
        SafeOperations.check(graph);
      }
      return new ImportedFunction(name, signature, graph);
    } catch (UserException e) {
      throw new UserException("signature " + name + ": " + e.getMessage(), e);
    }
  }

  /** Whether it has such an input. */
  boolean takes(String input) {
    return signature.containsInputs(input);
  }

  /** Whether it has such an output. */
  boolean gives(String output) {
    return signature.containsOutputs(output);
  }

  /**
   * What the file says about an input.
   *
   * @throws UserException if there is none of that name
   */
  DeclaredTensor input(String input) {
    return declared("input", input, signature.getInputsMap());
  }

  /**
   * What the file says about an output.
   *
   * @throws UserException if there is none of that name
   */
  DeclaredTensor output(String output) {
    return declared("output", output, signature.getOutputsMap());
  }

  private DeclaredTensor declared(String kind, String key, Map<String, TensorInfo> tensors) {
    if (!tensors.containsKey(key)) {
      throw new UserException("signature %s: no %s %s".formatted(name, kind, key));
    }
    return DeclaredTensor.of("signature %s: %s %s".formatted(name, kind, key), tensors.get(key));
  }

  /**
   * Refuses inputs that nobody would supply.
   *
   * @throws UserException naming one
   */
  void checkInputs(Set<String> supplied) {
    for (String input : signature.getInputsMap().keySet()) {
      if (!supplied.contains(input)) {
        throw new UserException(
            "signature %s: input %s is none of %s"
                .formatted(name, input, String.join(", ", supplied)));
      }
    }
  }

  /**
   * Adds a call to a graph.
   *
   * @param arguments for every input
   * @return the outputs
   * @throws UserException if TensorFlow refuses it
   */
  Map<String, Operand<?>> call(Ops tf, Map<String, Operand<?>> arguments) {
    try (Graph source = Graphs.empty()) {
      source.importGraphDef(graph);
      Signature.Builder whole = Signature.builder(name);
      signature
          .getInputsMap()
          .forEach((key, tensor) -> whole.input(key, source.outputOrThrow(tensor.getName())));
      signature
          .getOutputsMap()
          .forEach((key, tensor) -> whole.output(key, source.outputOrThrow(tensor.getName())));
      try (ConcreteFunction function = ConcreteFunction.create(whole.build(), source)) {
        return function.call(tf, arguments);
      }
    } catch (TensorFlowException | TFInvalidArgumentException | TFUnimplementedException e) {
      throw Failures.of("signature " + name + " cannot be read", e);
    }
  }
}
