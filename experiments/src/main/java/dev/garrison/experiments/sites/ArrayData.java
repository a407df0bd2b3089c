package dev.garrison.experiments.sites;

import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.npz.NpzData;
import dev.garrison.experiments.npz.NpzFile;
import dev.garrison.experiments.npz.Standardization;
import dev.garrison.experiments.schema.ArrayInputs;
import dev.garrison.experiments.schema.Schema;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;

/** NumPy's arrays. */
public final class ArrayData implements SiteFormat {
  @Override
  public String experiment() {
    return "npz";
  }

  @Override
  public boolean recognizes(Path path) {
    return path.toString().matches("(?is).*\\.np[yz]") && !Files.isDirectory(path);
  }

  @Override
  public boolean takes(String argument) {
    return false;
  }

  @Override
  public Split read(SiteData source, Path schemaFile, Optional<Path> home, boolean stops) {
    Schema schema = Schema.read(schemaFile);
    Split data = NpzData.load(source.place(), schema.label()).split();
    return scaled(source, data, schema);
  }

  @Override
  public SiteData independent(SiteData data) {
    try (NpzFile file = NpzFile.open(data.place())) {
      IndependentRows.require(
          file.names().stream().anyMatch("x_test"::equalsIgnoreCase),
          "a split by position lets one example move others; save x_train, y_train, x_test and y_test");
    }
    return data;
  }

  @Override
  public PrivateExamples readPrivately(SiteData source, Optional<String> unit, Path schemaFile) {
    Schema schema = Schema.read(schemaFile);
    BitSet train = new BitSet();
    BitSet test = new BitSet();
    Split data = NpzData.loadMarking(source.place(), schema.label(), train, test).split();
    return PrivateExamples.without(scaled(source, data, schema), train, test);
  }

  private static Split scaled(SiteData source, Split raw, Schema schema) {
    Optional<Split> scaled = Standardization.by(schema, raw);
    if (scaled.isPresent()) {
      return scaled.get();
    }
    Schema found = new Schema(new ArrayInputs(raw.train().shape().input()), schema.label());
    return source.checked(raw, found, schema);
  }
}
