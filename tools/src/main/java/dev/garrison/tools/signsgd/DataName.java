package dev.garrison.tools.signsgd;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import dev.garrison.core.NearestName;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Json;
import dev.garrison.experiments.datasets.ImagenetFiles;
import dev.garrison.experiments.datasets.MnistFiles;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The data sets of the study, and the nets for each of them. */
@Json.Hyphenated
public enum DataName {
  /** Linear regression: 20 features, one real value. */
  LINREG("linregnet"),
  /** Logistic regression: 20 features, two classes. */
  LOGREG("logregnet"),
  /** Images of handwritten digits. */
  MNIST("torchnet", "mnistnet"),
  /** A thousand classes of images. */
  IMAGENET("resnet18", "resnet50");

  private final ImmutableList<String> nets;

  DataName(String... nets) {
    this.nets = ImmutableList.copyOf(nets);
  }

  /** The name on the command line. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether the data have classes, and models therefore an accuracy. */
  public boolean hasAccuracy() {
    return this != LINREG;
  }

  /** Whether the study uses a net with this data. */
  public boolean hasNet(String net) {
    return nets.contains(net);
  }

  /** Whether the data are generated from the run's seed. */
  boolean isDrawn() {
    return this == LINREG || this == LOGREG;
  }

  /**
   * The absolute path of the data's files; empty if there are none.
   *
   * @param dataDir the folder the user named
   */
  Optional<Path> place(Optional<Path> dataDir) {
    Optional<Path> place =
        switch (this) {
          case LINREG, LOGREG -> Optional.empty();
          case MNIST -> Optional.of(new MnistFiles().place(dataDir));
          case IMAGENET -> new ImagenetFiles().place(dataDir);
        };
    return place.map(folder -> folder.toAbsolutePath().normalize());
  }

  /**
   * Reads a name.
   *
   * @throws UserException if there is no such data set
   */
  public static DataName parse(String text) {
    Map<String, DataName> all = Maps.uniqueIndex(List.of(values()), DataName::label);
    if (!all.containsKey(text)) {
      String hint =
          NearestName.of(text, all.keySet())
              .map(match -> "; did you mean " + match + "?")
              .orElse("");
      throw new UserException(
          "DATASET: expected one of %s, got \"%s\"%s"
              .formatted(String.join(", ", all.keySet()), text, hint));
    }
    return all.get(text);
  }

  /**
   * Checks that the study uses a net with this data.
   *
   * @param remark text after the net's name in a message
   * @throws UserException naming the right nets
   */
  public void checkNet(String net, String remark) {
    if (!hasNet(net)) {
      boolean known = Arrays.stream(values()).anyMatch(data -> data.nets.contains(net));
      String every =
          Arrays.stream(values())
              .flatMap(data -> data.nets.stream())
              .collect(Collectors.joining(", "));
      throw new UserException(
          known
              ? "--net: %s%s does not go with %s; nets that do: %s"
                  .formatted(net, remark, label(), String.join(", ", nets))
              : "--net: expected one of %s, got \"%s\"; for %s: %s"
                  .formatted(every, net, label(), String.join(", ", nets)));
    }
  }
}
