package dev.garrison.experiments.device;

import dev.garrison.experiments.tuning.PlainKernels;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.tensorflow.proto.AttrValue;
import org.tensorflow.proto.FunctionDef;
import org.tensorflow.proto.FunctionDefLibrary;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.proto.NodeDef;

/** Changes a library of functions whose last one is called. That one stays last. */
final class Libraries {
  private Libraries() {}

  /** Renames all functions, since a context holds only one of each name. */
  static FunctionDefLibrary withSuffix(FunctionDefLibrary library, String suffix) {
    Set<String> names =
        library.getFunctionList().stream()
            .map(function -> function.getSignature().getName())
            .collect(Collectors.toSet());
    UnaryOperator<String> rename = name -> names.contains(name) ? name + suffix : name;
    FunctionDefLibrary.Builder renamed = library.toBuilder();
    for (FunctionDef.Builder function : renamed.getFunctionBuilderList()) {
      function.getSignatureBuilder().setName(rename.apply(function.getSignature().getName()));
      for (NodeDef.Builder node : function.getNodeDefBuilderList()) {
        node.setOp(rename.apply(node.getOp()));
        Map.copyOf(node.getAttrMap())
            .forEach((name, value) -> node.putAttr(name, renamed(value, rename)));
      }
    }
    return renamed.build();
  }

  private static AttrValue renamed(AttrValue value, UnaryOperator<String> rename) {
    AttrValue.Builder changed = value.toBuilder();
    if (value.hasFunc()) {
      changed.getFuncBuilder().setName(rename.apply(value.getFunc().getName()));
    } else if (value.hasList()) {
      changed
          .getListBuilder()
          .getFuncBuilderList()
          .forEach(function -> function.setName(rename.apply(function.getName())));
    }
    return changed.build();
  }

  /** As {@link PlainKernels#everywhere}. */
  static FunctionDefLibrary withoutOneDnn(FunctionDefLibrary library) {
    FunctionDefLibrary plain =
        PlainKernels.everywhere(GraphDef.newBuilder().setLibrary(library).build()).getLibrary();
    int called = library.getFunctionCount() - 1;
    return plain.toBuilder().removeFunction(called).addFunction(plain.getFunction(called)).build();
  }
}
