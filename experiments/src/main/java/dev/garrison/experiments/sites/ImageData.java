package dev.garrison.experiments.sites;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Batch;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.ImagenetFiles;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.formats.TestShare;
import dev.garrison.experiments.images.FolderOptions;
import dev.garrison.experiments.images.ImageArguments;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;

/** Images in a folder for each class. */
public final class ImageData implements SiteFormat {
  @Override
  public String experiment() {
    return "imagenet";
  }

  @Override
  public String placeArgument() {
    return "data-dir";
  }

  @Override
  public boolean recognizes(Path path) {
    return Files.isDirectory(path);
  }

  @Override
  public ImmutableMap<String, String> shortFormArguments(Map<String, String> given) {
    return ImmutableMap.of("image-size", "32", "augment", "none");
  }

  @Override
  public boolean takes(String argument) {
    return argument.matches("augment|revision|split");
  }

  @Override
  public Split read(SiteData source, Path schemaFile, Optional<Path> home, boolean stops) {
    return list(source, schemaFile, ImagenetFiles::ofClasses);
  }

  private interface Listing {
    Split of(Path folder, ImmutableList<String> classes, int side, FolderOptions options);
  }

  private static Split list(SiteData source, Path schemaFile, Listing listing) {
    Schema schema = Schema.read(schemaFile);
    boolean displayed = SchemaAnnotations.read(schemaFile).displayedImages();
    // Stored runs have revision:1 added, and a schema that agrees with it
    if (source.spec().args().containsKey("revision")
        && !source.spec().args().get("revision").equals(displayed ? "2" : "1")) {
      throw new UserException("imagenet: revision contradicts the schema; leave it out");
    }
    String augment = source.spec().args().getOrDefault("augment", "none");
    if (!augment.matches("standard|none")) {
      throw new UserException("imagenet: augment: expected standard or none, got " + augment);
    }
    String split = source.spec().args().getOrDefault("split", "names");
    if (!split.matches("names|inputs")) {
      throw new UserException("imagenet: split: expected names or inputs, got " + split);
    }
    if (!(schema.inputs() instanceof ImageInputs images
        && schema.label() instanceof Label.Classes classes)) {
      throw source.misfit("it describes no classes of images");
    }
    Split data =
        listing.of(
            source.place(),
            classes.names(),
            images.height(),
            new FolderOptions(
                TestShare.DEFAULTS,
                augment.equals("standard"),
                displayed,
                ImageArguments.Fit.of(images).resize(),
                split.equals("inputs")));
    return source.checked(data, new Schema(data.test().schema().inputs(), classes), schema);
  }

  @Override
  public SiteData independent(SiteData data) {
    IndependentRows.require(
        ImagenetFiles.hasTestFolders(data.place()),
        "a split by shares lets one image move others; sort them into train/CLASS and val/CLASS");
    IndependentRows.require(
        !"inputs".equals(data.spec().args().get("split")),
        "split:inputs lets one image move others; leave it out");
    return data;
  }

  @Override
  public PrivateExamples readPrivately(SiteData source, Optional<String> unit, Path schemaFile) {
    BitSet train = new BitSet();
    BitSet test = new BitSet();
    Split images =
        list(
            source,
            schemaFile,
            (folder, classes, side, options) ->
                ImagenetFiles.ofClassesMarking(folder, classes, side, options, train, test));
    train.or(unreadable(images.train()));
    test.or(unreadable(images.test()));
    return PrivateExamples.without(images, train, test);
  }

  private static BitSet unreadable(Dataset data) {
    BitSet unreadable = new BitSet();
    // This check is faster than the loop, but does not give the indices
    if (!data.problems(true).isEmpty()) {
      Batch one = new Batch(data.shape(), 1);
      for (int index = 0; index < data.size(); index++) {
        try {
          data.read(index, one, 0);
        } catch (UserException e) {
          unreadable.set(index);
          if (unreadable.cardinality() == data.size()) {
            throw e;
          }
        }
      }
    }
    return unreadable;
  }
}
