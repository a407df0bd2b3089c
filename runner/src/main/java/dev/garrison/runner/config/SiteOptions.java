package dev.garrison.runner.config;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.bundled.SavedModel;
import dev.garrison.runner.options.Circumstance;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The experiment and the transport that a federation's options stand for. */
final class SiteOptions {
  private static final String EXPERIMENT = "sites";
  private static final String SAVED_MODEL = "saved-model";

  private SiteOptions() {}

  /** The experiment that {@code --schema} stands for; without that, the given one. */
  static PluginSpec experiment(OptionValues options, PluginSpec given) {
    if (!Flags.SCHEMA.isGiven(options)) {
      if (HostFlags.SITES.isGiven(options) && !Flags.EXPERIMENT.isGiven(options)) {
        throw Flags.SCHEMA.refusal(
            "missing; garrison data --write-schema makes the file by which --sites read their data");
      }
      return given;
    }
    Circumstance.SCHEMA.check(options);
    Map<String, String> args = new LinkedHashMap<>(given.args());
    if (given.isOneOf(SavedModel.class) && args.containsKey("path") && !args.containsKey("data")) {
      args.put(SAVED_MODEL, args.remove("path"));
    } else if (Flags.EXPERIMENT.isGiven(options) && !given.name().equals(EXPERIMENT)) {
      throw Flags.EXPERIMENT.refusal(
          "with --schema the sites bring the examples; leave it out, or give only saved-model,path:DIR");
    }
    args.put(Flags.SCHEMA.name(), Flags.SCHEMA.get(options));
    Flags.VALIDATION_DATA
        .find(options)
        .ifPresent(spec -> args.put(Flags.VALIDATION_DATA.name(), spec));
    Flags.TEST_DATA.find(options).ifPresent(spec -> args.put(Flags.TEST_DATA.name(), spec));
    if (Flags.SITE_DATA.find(options).isPresent()) {
      Stream<String> seats =
          Streams.mapWithIndex(
              Flags.SITE_DATA.get(options).stream(),
              (spec, seat) -> "seat%d:(%s)".formatted(seat, spec));
      args.put(Flags.SITE_DATA.name(), seats.collect(Collectors.joining(",")));
    }
    return new PluginSpec(EXPERIMENT, ImmutableMap.copyOf(args));
  }

  /** The default transport of a federation; empty for other runs. */
  static Optional<String> transport(OptionValues options, PluginSpec experiment) {
    if (HostFlags.SITES.isGiven(options)) {
      return Optional.of("sites");
    }
    return experiment.name().equals(EXPERIMENT) ? Optional.of("rehearsal") : Optional.empty();
  }
}
