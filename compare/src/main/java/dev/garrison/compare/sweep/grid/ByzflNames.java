package dev.garrison.compare.sweep.grid;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.gson.JsonElement;
import dev.garrison.core.NearestName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** ByzFL's names and parameters as our plugins. One thread. */
record ByzflNames(Set<String> notes) {
  /** {@code <name=default>} stands for one of ByzFL's parameters. */
  private static final Pattern PARAMETER = Pattern.compile("<(\\w+)=([^>]*)>");

  private static final Map<String, String> OURS =
      Splitter.on('\n')
          .omitEmptyStrings()
          .withKeyValueSeparator(' ')
          .split(
"""
Average average
Median median
TrMean trimmed-mean
GeometricMedian rfa,start:zero,nu:<nu=0.1>,iterations:<T=3>
Krum krum
MultiKrum multi-krum
CenteredClipping centered-clipping,tau:<tau=100>,iterations:<L=1>
MDA minimum-diameter-averaging
MoNNA monna
Meamed mean-around-median
CAF caf
SMEA smea
NNM nnm
Bucketing bucketing,size:<s=1>
Clipping clipping,threshold:<c=2>
ARC arc
SignFlipping sign-flip
InnerProductManipulation empire,epsilon:<tau=2>
Optimal_InnerProductManipulation optimal-empire,evaluations:<evals=20>
Optimal_ALittleIsEnough optimal-little,evaluations:<evals=20>
ALittleIsEnough little,sign:1,ddof:1,z:<tau=1.5>
Mimic mimic,target:<epsilon=0>
Inf inf
Gaussian random,mean:<mu=0>,std:<sigma=1>
LabelFlipping label-flip
NoAttack none
fc_mnist mlp
cnn_mnist cnn,init:pytorch
logreg_mnist logistic
ResNet18 cifar-resnet,depth:18
ResNet34 cifar-resnet,depth:34
ResNet50 cifar-resnet,depth:50
ResNet101 cifar-resnet,depth:101
ResNet152 cifar-resnet,depth:152
mnist mnist,mean:0.1307,std:0.3081
fashionmnist fashion-mnist
emnist emnist
cifar10 cifar10
cifar100 cifar100
imagenet imagenet
iid iid
extreme_niid sorted
gamma_similarity_niid similarity,gamma:<distribution_parameter=1>
dirichlet_niid dirichlet,alpha:<distribution_parameter=1>
""");
  private static final Map<String, String> DIFFERENCES =
      ImmutableMap.of(
          ".*Krum",
          "Krum sums n-f-2 neighbours here, as published, and n-f-1 in ByzFL.",
          "MultiKrum",
          "MultiKrum averages n-f-2 proposals here, and n-f in ByzFL.",
          "Optimal_.*",
          "The optimal attacks search more thoroughly here, so accuracies can be far lower than in ByzFL.",
          "logreg_mnist",
          "logreg_mnist has a softmax here, and sigmoids in ByzFL.",
          "fc_mnist|logreg_mnist",
          "fc_mnist and logreg_mnist start with greater weights here than in ByzFL.",
          "MoNNA",
          "MoNNA trusts worker 0.");

  /**
   * Every spec that a name, an object with a name and parameters, or a list of these stands for.
   */
  List<String> specs(JsonElement json) {
    return Expansion.of("x", json).stream().map(given -> spec(given, json)).distinct().toList();
  }

  private String spec(Setting given, JsonElement source) {
    String name = given.get("x");
    if (!OURS.containsKey(name)) {
      throw new GridMistake(
          source,
          "\"%s\": Garrison has nothing for it; %s"
              .formatted(
                  name,
                  NearestName.of(name, OURS.keySet())
                      .map(near -> "did you mean \"" + near + "\"?")
                      .orElse("known: " + String.join(", ", OURS.keySet()))));
    }
    DIFFERENCES.forEach((names, note) -> {
      if (name.matches(names)) {
        notes.add(note);
      }
    });
    Map<String, String> parameters = new LinkedHashMap<>();
    given.values().forEach((key, value) -> parameters.put(Setting.shortName(key), value));
    parameters.remove("x");
    String spec =
        PARAMETER
            .matcher(OURS.get(name))
            .replaceAll(place ->
                Matcher.quoteReplacement(
                    Objects.requireNonNullElse(parameters.remove(place.group(1)), place.group(2))));
    parameters
        .keySet()
        .forEach(key -> notes.add("The parameter \"%s\" of %s is ignored.".formatted(key, name)));
    return spec;
  }
}
