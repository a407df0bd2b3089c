package dev.garrison.tools.signsgd;

import com.google.common.primitives.Ints;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.cli.Parsers;
import java.nio.file.Path;

/** Arguments that several command lines of the study share. */
public final class StudyArguments {
  private static final OptionSet SHARED = new OptionSet();
  public static final Option<String> NET =
      SHARED
          .one("net", "NET", "linregnet, logregnet, torchnet, mnistnet, resnet18 or resnet50")
          .letter("n")
          .orElse("mnistnet");
  public static final Option<Path> RESULTS =
      SHARED.path("results", "DIR", "folder of the runs' folders").orElse("runs/signsgd");
  static final Option<PluginSpec> MODEL =
      SHARED.one(
          "model",
          "SPEC",
          Parsers::plugin,
          "a model of Garrison's instead of --net, like cnn,conv1:8");

  private StudyArguments() {}

  /**
   * The number of workers.
   *
   * @throws UserException if the text is not a number of workers
   */
  public static int nprocs(String text) {
    Integer number = Ints.tryParse(text);
    if (number == null || number < 1) {
      throw new UserException("NPROCS: expected an integer >= 1, got \"" + text + "\"");
    }
    return number;
  }

  /** Parses True or False, ignoring case. */
  public static boolean bool(OptionValues options, String name) {
    String text = Parsers.text(options, name);
    if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
      throw UserException.expected(name, "True or False", text);
    }
    return text.equalsIgnoreCase("true");
  }

  /**
   * The net, or the model given instead.
   *
   * @throws UserException if the study does not use the net with the data
   */
  public static String net(Arguments arguments, DataName data) {
    NET.refuseBeside(MODEL, arguments);
    if (MODEL.isGiven(arguments)) {
      return MODEL.get(arguments).toString();
    }
    data.checkNet(NET.get(arguments), NET.isGiven(arguments) ? "" : " (the default)");
    return NET.get(arguments);
  }
}
