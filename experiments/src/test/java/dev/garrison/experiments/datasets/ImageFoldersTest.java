package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.io.MoreFiles;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Floats;
import com.google.common.reflect.Reflection;
import dev.garrison.core.Batch;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.splits.ValidationDraw;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.SeededPlan;
import dev.garrison.experiments.formats.TestShare;
import dev.garrison.experiments.images.FolderOptions;
import dev.garrison.experiments.inference.ExampleEncoder;
import dev.garrison.experiments.inference.Examples;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.shards.ManifestMaker;
import dev.garrison.experiments.sites.ImageData;
import dev.garrison.experiments.sites.SiteData;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole images, copies, the cache, and the files that macOS adds. */
class ImageFoldersTest {
  private static final int SIDE = 8;

  @TempDir Path folder;

  private Path write(String name, byte[] bytes) throws IOException {
    MoreFiles.createParentDirectories(folder.resolve(name));
    return Files.write(folder.resolve(name), bytes);
  }

  private static byte[] png(int number) throws IOException {
    return Pictures.png(Pictures.picture(40, 12, number));
  }

  private Split load(boolean groupsCopies) {
    return new ImagenetFiles(Map.of())
        .load(
            Optional.of(folder),
            SIDE,
            new FolderOptions(
                TestShare.DEFAULTS, false, true, ImageInputs.Resize.STRETCH, groupsCopies),
            ImagenetFiles.FIRST_LABEL);
  }

  private static BatchPlan inOrder() {
    return SeededPlan.single(slot -> slot);
  }

  private static float[] read(BatchStream stream, int size) {
    try (stream) {
      Batch batch = new Batch(EncodedImageDataset.shapeOf(SIDE, 2), size);
      stream.read(0, batch);
      return batch.inputs();
    }
  }

  private static float[] read(Dataset data) {
    return read(data.stream(inOrder()), data.size());
  }

  /** Returns the numbers with which the files' names end. */
  private static Set<String> originals(Dataset data) {
    return IntStream.range(0, data.size())
        .mapToObj(k -> data.source(k).orElseThrow().replaceAll(".*-", ""))
        .collect(Collectors.toSet());
  }

  @Test
  void trainingPredictionSitesAndShardsSeeTheWholeImage() throws IOException {
    BufferedImage wide = Pictures.picture(40, 12, 1);
    byte[] tall = Pictures.png(Pictures.picture(5, 31, 2));
    for (String part : List.of("train/", "val/")) {
      write(part + "a/wide.png", Pictures.png(wide));
      write(part + "b/tall.png", tall);
      for (String junk : List.of("__MACOSX/a/._wide.png", "a/._wide.png", "a/__MACOSX/wide.png")) {
        write(part + junk, new byte[1]);
      }
    }
    Dataset train = load(false).train();
    float[] inputs = read(train);
    double[] whole =
        PreparationOracle.forTraining(wide, new PreparationOracle.Crop(0, 0, 12, 40), false, SIDE);
    // The oracle and prediction resize with other operations, which round differently
    float rounding = 1e-4f;
    assertArrayEquals(
        Floats.toArray(Doubles.asList(whole)), Arrays.copyOf(inputs, whole.length), rounding);

    Path schema =
        Files.writeString(
            folder.resolve("schema.json"), train.annotations().toJson(train.schema()));
    assertTrue(Files.readString(schema).contains("stretch"));
    float[] predicted = new float[inputs.length];
    try (ExampleEncoder encoder =
            new ExampleEncoder(Schema.read(schema), SchemaAnnotations.read(schema));
        Examples examples = encoder.open(folder.resolve("train"), "", Optional.empty())) {
      assertEquals(List.of("a/wide.png", "b/tall.png"), examples.files());
      examples.read(predicted, 2);
    }
    assertArrayEquals(inputs, predicted, rounding);

    try (PluginRegistry registry = PluginRegistry.load(List.of(Experiment.KIND), List.of())) {
      SiteData site =
          new SiteData(
              registry, PluginSpec.parse("imagenet,augment:none,split:inputs,data-dir:" + folder));
      assertArrayEquals(
          inputs, read(new ImageData().read(site, schema, Optional.empty(), false).train()));
      assertThrows(UserException.class, () -> new ImageData().independent(site));
    }

    Path records =
        write(
            "train-00000-of-00001",
            Pictures.records(
                List.of(Pictures.example(Pictures.png(wide), 1), Pictures.example(tall, 2))));
    for (String argument : List.of("schema:" + schema, "image-size:8,resize:stretch")) {
      Schema listed =
          ManifestMaker.of(PluginSpec.parse("imagenet,data-dir:" + folder + "," + argument))
              .schema();
      assertArrayEquals(inputs, read(StreamedRecords.test(records, 1, listed)));
      assertArrayEquals(
          Arrays.copyOf(inputs, whole.length),
          read(
              StreamedRecords.stream(
                  1,
                  index -> new StreamedRecords.Place(records, 0, 0),
                  inOrder(),
                  false,
                  (ImageInputs) listed.inputs()),
              1));
    }
  }

  @Test
  @Tag("gate")
  void equalImagesStayOnOneSideOfBothSplits() throws IOException {
    for (int k = 0; k < 30; k++) {
      write(k % 2 + "/first-" + k + ".png", png(k));
    }
    assertEquals(originals(load(false).test()), originals(load(true).test()));
    assertTrue(load(true).train().splitKey(0).isEmpty());
    for (int k = 0; k < 30; k++) {
      // The same pixels in other bytes, and some in the other class
      write(k / 15 + "/second-" + k + ".png", Arrays.copyOf(png(k), png(k).length + 1));
    }
    write("0/damaged-image.png", new byte[3]);
    assertFalse(
        Collections.disjoint(originals(load(false).train()), originals(load(false).test())));

    Split split = load(true);
    Dataset train = split.train();
    HeldOut validation =
        HeldOut.forValidation(train, 0.3, ValidationDraw.BY_CLASS, new Seed(1)).orElseThrow();
    assertEquals(61, train.size() + split.test().size());
    // A group counts for its first image's class: a fifth of 23, and a fifth of 8
    assertEquals(5 + 2, originals(split.test()).size());
    assertTrue(Collections.disjoint(originals(train), originals(split.test())));
    assertTrue(
        Collections.disjoint(
            originals(train.subset(validation.kept())),
            originals(train.subset(validation.held()))));
    assertEquals(1, train.problems(true).size() + split.test().problems(true).size());
  }

  @Test
  void theCacheDecodesOnceWithinItsBoundAndChangesNoBit() throws IOException {
    Path first = write("a/0.png", png(0));
    write("a/1.png", png(1));
    write("b/2.png", png(2));
    ImagePlaces files = FolderImages.list(folder, ImmutableList.of("a", "b"));
    AtomicInteger decoded = new AtomicInteger();
    // A stream asks for an image's tags each time that it decodes it
    ImagePlaces counted =
        Reflection.newProxy(
            ImagePlaces.class,
            (proxy, method, arguments) -> {
              decoded.addAndGet(method.getName().equals("tags") ? 1 : 0);
              return method.invoke(files, arguments);
            });
    BatchPlan plan = SeededPlan.single(slot -> slot % 3);
    ImageCache cache = new ImageCache(1 << 20);
    for (Framing framing : List.of(Framing.CENTER, Framing.WHOLE)) {
      float[] expected = read(new ImageStream(files, plan, framing), 7);
      read(cache.stream(counted, plan, framing, SIDE), 1);
      IntStream.range(0, 4)
          .parallel()
          .forEach(worker ->
              assertArrayEquals(expected, read(cache.stream(counted, plan, framing, SIDE), 7)));
      assertEquals(3, decoded.getAndSet(0));
    }
    Files.write(first, Pictures.png(Pictures.picture(9, 9, 5)));
    assertArrayEquals(
        read(new ImageCache(2000).stream(counted, plan, Framing.WHOLE, SIDE), 7),
        read(cache.stream(counted, plan, Framing.WHOLE, SIDE), 7));
    assertEquals(7 + 1, decoded.get(), "all without room, and then the changed file");
  }
}
