package dev.garrison.experiments.imported.safety;

import static org.tensorflow.internal.c_api.global.tensorflow.TF_GetCode;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_GraphGetOpDef;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_OK;

import com.google.common.collect.ImmutableSet;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.garrison.core.UserException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bytedeco.javacpp.PointerScope;
import org.tensorflow.TensorFlow;
import org.tensorflow.internal.c_api.TF_Buffer;
import org.tensorflow.internal.c_api.TF_Graph;
import org.tensorflow.internal.c_api.TF_Status;
import org.tensorflow.proto.DataType;
import org.tensorflow.proto.FunctionDef;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.proto.OpDef;

/**
 * Tells graphs that only compute from those that may do something else: read or write files, use
 * the network, keep values from one call to the next, or draw without a seed.
 */
public final class SafeOperations {
  /** Asking for it also loads the library. */
  private static final String VERSION = TensorFlow.version();

  /** Called stateful by TensorFlow, but only because of what they may contain, or may stop. */
  private static final ImmutableSet<String> HARMLESS =
      ImmutableSet.of(
          "StatefulPartitionedCall", "While", "If", "Case", "Assert", "StatelessRandomGetAlg");

  /** Not called stateful by TensorFlow, although they reach beyond the graph. */
  private static final Pattern REACHING_OUT =
      Pattern.compile(
          "(Xla|TPU|Debug|Py|Collective|Nccl|_).*|Abort|CacheDataset|DecodeProtoV2|EncodeProto"
              + "|GenerateVocabRemapping|ImmutableConst|InitializeTable(FromTextFile)?|MatchingFiles"
              + "|MlirPassthroughOp|ReadFile|RegisterDataset(V2)?|Sharded(Filename|Filespec)"
              + "|Snapshot(Dataset|DatasetV2|DatasetReader|NestedDatasetReader|ChunkDataset)"
              + "|SymbolicGradient");

  private static final Pattern VARIABLE = Pattern.compile("VarHandleOp|.*Variable.*");
  private static final Pattern DRAW =
      Pattern.compile(
          "(Random|Stateful|Rng).*|Multinomial|TruncatedNormal|ParameterizedTruncatedNormal");

  /** Those that may have strings: texts for the reader of an error. */
  private static final ImmutableSet<String> WITH_TEXT = ImmutableSet.of("Const", "Assert");

  private static final Pattern TENSOR_LIST = Pattern.compile("(Empty)?TensorList.*");

  private final Set<String> functions;
  private final Map<String, Optional<OpDef>> known = new HashMap<>();

  private SafeOperations(Set<String> functions) {
    this.functions = functions;
  }

  /**
   * Looks at every node, those of functions included.
   *
   * @throws UserException naming the first operation that may do more than compute
   */
  public static void check(GraphDef graph) {
    List<FunctionDef> functions = graph.getLibrary().getFunctionList();
    SafeOperations rules =
        new SafeOperations(
            functions.stream()
                .map(function -> function.getSignature().getName())
                .collect(Collectors.toSet()));
    rules.check(graph.getNodeList(), "");
    for (FunctionDef function : functions) {
      rules.check(function.getNodeDefList(), " of function " + function.getSignature().getName());
    }
  }

  private void check(List<NodeDef> nodes, String place) {
    for (NodeDef node : nodes) {
      Optional<String> objection = objection(node);
      if (objection.isPresent()) {
        throw new UserException(
                "operation %s (node %s%s) %s"
                    .formatted(node.getOp(), node.getName(), place, objection.get()))
            .withRemedy("trusted:true lets it run all the same");
      }
    }
  }

  private Optional<String> objection(NodeDef node) {
    String name = node.getOp();
    OpDef operation = known.computeIfAbsent(name, SafeOperations::definition).orElse(null);
    if (operation == null) {
      return functions.contains(name)
          ? Optional.empty()
          : Optional.of("is unknown to TensorFlow " + VERSION);
    } else if (VARIABLE.matcher(name).matches()) {
      return Optional.of("has a variable: make it a part of parameters or state");
    } else if (operation.getIsStateful() && !HARMLESS.contains(name)) {
      return Optional.of(
          DRAW.matcher(name).matches()
              ? "draws without a seed"
              : "may use files, the network or what earlier calls left");
    } else if (REACHING_OUT.matcher(name).matches()) {
      return Optional.of("may reach beyond the model");
    } else if (hasAddress(node)) {
      return Optional.of("has an address with ://");
    }
    return Stream.concat(
            fixedTypes(operation).filter(type -> isSpecial(type, name)),
            chosenTypes(node).filter(type -> cannotPass(type, name)))
        .findFirst()
        .map(type -> "works on values of type " + type.name());
  }

  /** Asks the C interface, since the Java one only lists all operations, which takes long. */
  private static Optional<OpDef> definition(String name) {
    try (PointerScope scope = new PointerScope()) {
      TF_Status status = TF_Status.newStatus();
      TF_Buffer buffer = TF_Buffer.newBuffer();
      TF_GraphGetOpDef(TF_Graph.newGraph(), name, buffer, status);
      // C ends a name at a zero byte
      return TF_GetCode(status) == TF_OK
          ? Optional.of(OpDef.parseFrom(buffer.copyData()))
              .filter(one -> one.getName().equals(name))
          : Optional.empty();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean hasAddress(NodeDef node) {
    return node.getAttrMap().values().stream()
        .flatMap(
            value -> Stream.concat(Stream.of(value.getS()), value.getList().getSList().stream()))
        .map(ByteString::toStringUtf8)
        .anyMatch(text -> text.contains("://"));
  }

  /** Types of inputs and outputs that the operation always has. */
  private static Stream<DataType> fixedTypes(OpDef operation) {
    return Stream.concat(
            operation.getInputArgList().stream(), operation.getOutputArgList().stream())
        .map(OpDef.ArgDef::getType);
  }

  private static boolean isSpecial(DataType type, String operation) {
    return type == DataType.DT_STRING
        || type == DataType.DT_RESOURCE
        || (type == DataType.DT_VARIANT && !TENSOR_LIST.matcher(operation).matches());
  }

  /** Types that this node has for an operation on any type. */
  private static Stream<DataType> chosenTypes(NodeDef node) {
    return node.getAttrMap().values().stream()
        .flatMap(value ->
            Stream.concat(Stream.of(value.getType()), value.getList().getTypeList().stream()));
  }

  /** Lists of tensors are variants, which loops and calls pass on. */
  private static boolean cannotPass(DataType type, String operation) {
    return type == DataType.DT_RESOURCE
        || (type == DataType.DT_STRING && !WITH_TEXT.contains(operation))
        || (type == DataType.DT_VARIANT && operation.equals("Const"));
  }
}
