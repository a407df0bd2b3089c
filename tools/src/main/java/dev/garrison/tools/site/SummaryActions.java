package dev.garrison.tools.site;

import com.google.common.collect.Iterables;
import dev.garrison.compare.output.TextTable;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.files.Durable;
import dev.garrison.core.text.Escape;
import dev.garrison.data.tables.inference.SummaryMerge;
import dev.garrison.data.tables.inference.TableSummary;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.runner.config.CommandInputs;
import dev.garrison.runner.training.Kinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** The actions of {@code garrison site} that make a schema without a sample. */
final class SummaryActions {

  private static final Logger LOG = LogManager.getLogger();

  private final Arguments given;

  SummaryActions(Arguments given) {
    this.given = given;
  }

  void summary() throws IOException {
    int minCount = SiteOptions.MIN_COUNT.get(given);
    Optional<Path> out =
        SiteOptions.OUT.find(given).filter(file -> !file.toString().equals(Option.NO_PATH));
    out.ifPresent(file -> checkOut(file, TableSummary::read));
    String text;
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      text =
          SiteOptions.read(
              given,
              SiteOptions.DATA,
              "name this site's table, like csv,file:mine.csv,label:NAME",
              spec -> new SiteData(registry, PluginSpec.parse(spec)).summary(minCount).toJson());
    }
    if (out.isPresent()) {
      Durable.write(out.get(), text);
      System.out.println(
          "wrote "
              + out.get()
              + "; read it before you send it to the operator, since no privacy budget covers it");
    } else {
      System.out.print(text);
    }
  }

  void merge() throws IOException {
    int f = SiteOptions.F.required(given, "say how many of the summaries may be false");
    Path out = SiteOptions.OUT.required(given, "name the schema's file");
    checkOut(out, Schema::read);
    List<String> files = given.operands().subList(1, given.operands().size());
    new CommandInputs().addPaths(files).checkFile("out", out);
    Map<String, TableSummary> summaries = new LinkedHashMap<>();
    Set<Path> seen = new HashSet<>();
    for (String name : files) {
      Path file = UserPath.parse(name);
      if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
        throw new UserException(
            file + ": is no readable file; name the files of garrison site summary");
      } else if (!seen.add(file.toRealPath())) {
        throw new UserException(file + ": is given twice; each site has one summary");
      }
      try {
        summaries.put(name, TableSummary.read(file));
      } catch (UserException e) {
        LOG.warn(
            "{} counts as one of the f false summaries: {}", name, Escape.oneLine(e.getMessage()));
      }
    }
    SummaryMerge merge = new SummaryMerge(summaries, files.size() - summaries.size(), f);
    Durable.write(out, merge.toJson());
    System.out.println(
        new TextTable(List.of("column", "in the schema"), merge.overview())
            .in(TextTable.Format.TEXT));
    List<List<String>> differences = merge.differences();
    System.out.println(
        differences.isEmpty()
            ? "no merged summary differs much from the schema"
            : new TextTable(List.of("summary", "column", "difference"), differences)
                .in(TextTable.Format.TEXT));
    if (Stream.concat(merge.overview().stream(), differences.stream())
        .anyMatch(row -> Iterables.getLast(row).contains(" ± "))) {
      System.out.println("A column of numbers is given as its mean ± its standard deviation.");
    }
    System.out.println("wrote " + out);
  }

  /** Only a file of the same kind is replaced, never a table or a mapping. */
  private static void checkOut(Path out, Consumer<Path> reader) {
    OutputPlace.checkFile("out", out);
    try {
      if (out.toFile().length() > 0) {
        reader.accept(out);
      }
    } catch (UserException e) {
      throw SiteOptions.OUT.refusal(out, "exists with other content; name another file").because(e);
    }
  }
}
