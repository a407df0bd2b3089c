package dev.garrison.tools.detox;

import com.google.common.collect.ImmutableMap;
import dev.garrison.tools.translated.NamedData;
import dev.garrison.tools.translated.Spelling;

/** What DETOX calls its data sets and networks. */
public final class DetoxNames {
  /** The values of {@code --dataset}. */
  public static final Spelling<NamedData> DATASETS =
      new Spelling<>(
          "dataset",
          ImmutableMap.of(
              "MNIST", new NamedData("mnist", 60_000),
              "Cifar10", new NamedData("cifar10", 50_000),
              "Cifar100", new NamedData("cifar100", 50_000),
              "SVHN", new NamedData("svhn", 73_257)));

  /**
   * The runner's models by {@code --network}: those that DETOX builds, and two that only its README
   * names.
   */
  public static final Spelling<String> NETWORKS =
      new Spelling<>(
          "network",
          ImmutableMap.<String, String>builder()
              .put("LeNet", "lenet")
              .put("FC", "fc")
              .put("ResNet18", "cifar-resnet18")
              .put("ResNet34", "cifar-resnet34")
              .put("ResNet50", "cifar-resnet50")
              .put("ResNet101", "cifar-resnet101")
              .put("ResNet152", "cifar-resnet152")
              .put("ResNet32", "resnet32")
              .put("ResNet110", "resnet110")
              .put("VGG11", "vgg11")
              .put("VGG13", "vgg13")
              .put("VGG16", "vgg16")
              .put("VGG19", "vgg19")
              .put("DenseNet", "densenet121")
              .buildOrThrow());

  private DetoxNames() {}
}
