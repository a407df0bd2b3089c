package dev.garrison.experiments.shards;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.primitives.Floats;
import dev.garrison.core.Batch;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.ImagenetFiles;
import dev.garrison.experiments.datasets.Pictures;
import dev.garrison.experiments.datasets.StreamedRecords;
import dev.garrison.experiments.images.FolderOptions;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShardedExamplesTest {
  @TempDir Path folder;

  /** Rows that are sorted by x, and so by their class. */
  private Path write(String name, int from, int to, int border) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.write(
        file,
        Stream.concat(
                Stream.of("x,y"),
                IntStream.range(from, to).mapToObj(x -> x + (x < border ? ",a" : ",b")))
            .toList());
  }

  private Manifest make(String name, String arguments) {
    return ManifestMaker.of(
        PluginSpec.parse("csv," + arguments).set("file", folder.resolve(name).toString()));
  }

  private ShardedExamples open(Manifest manifest) {
    return new ShardedExamples(
        manifest, Optional.empty(), folder.resolve("cache"), true, () -> ShardNotes.NONE);
  }

  private static float[] batch(ShardedExamples data, long number, int size, int... shards) {
    Batch batch = new Batch(data.shape(), size);
    try (BatchSampler sampler = new BatchSampler(data, shards, new Seed(1))) {
      sampler.fill(number, batch);
    }
    return batch.inputs();
  }

  private static void assertRefused(String part, Runnable action) {
    String message = assertThrows(UserException.class, action::run).getMessage();
    assertTrue(message.contains(part) && message.lines().count() == 1, message);
  }

  private LocalShard numbered(int from, int size, int width) throws IOException {
    RowFile file = new RowFile(folder.resolve(from + ".rows"), size, width);
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file.path()))) {
      IntStream.range(from, from + size)
          .mapToObj(x -> Arrays.copyOf(new double[] {x}, width))
          .forEachOrdered(file.writer(out));
    }
    return new LocalShard(file.path(), "", file, () -> {});
  }

  @Test
  void eachEpochMixesSortedRowsAndHasEachOnce() throws IOException {
    // Three windows, a short last block, and a block that spans three shards
    int size = 60_007;
    WorkerRows rows =
        new WorkerRows(
            List.of(
                numbered(0, 20_000, 20), numbered(20_000, 3, 20), numbered(20_003, 40_004, 20)));
    BlockShuffle shuffle = new BlockShuffle(rows, new Seed(1));
    double[] row = new double[20];
    int[] seen = new int[2 * size];
    for (int k = 0; k < seen.length; k++) {
      shuffle.read(k, row);
      seen[k] = (int) row[0];
    }

    assertArrayEquals(
        IntStream.range(0, size).toArray(), Arrays.stream(seen, 0, size).sorted().toArray());
    assertArrayEquals(
        IntStream.range(0, size).toArray(), Arrays.stream(seen, size, 2 * size).sorted().toArray());
    assertFalse(Arrays.equals(seen, 0, 9, seen, size, size + 9));
    for (int from = 0; from + 1000 < seen.length; from += 1000) {
      // Five standard errors of a uniform draw
      assertEquals(
          0.5, Arrays.stream(seen, from, from + 1000).average().orElseThrow() / size, 0.046);
    }
    for (int position : new int[] {2 * size - 1, 7, size, 30_000, size - 1}) {
      new BlockShuffle(rows, new Seed(1)).read(position, row);
      assertEquals(seen[position], (int) row[0]);
    }
  }

  @Test
  void balancedBatchesDrawAWorkersOwnClassesEquallyOften() throws IOException {
    write("d/1.csv", 0, 500, 900);
    write("d/2.csv", 500, 1200, 900);
    ShardedExamples data = open(make("d", "label:y,scale:false,number:x"));
    Batch all = new Batch(data.shape(), 1800);
    Batch some = new Batch(data.shape(), 7);
    try (BatchSampler both =
            new BatchSampler(data, new int[] {0, 1}, new Seed(1), BatchOrder.BALANCED);
        BatchSampler first =
            new BatchSampler(data, new int[] {0}, new Seed(1), BatchOrder.BALANCED)) {
      both.fill(100, some);
      both.fill(0, all);
      assertArrayEquals(Arrays.copyOfRange(all.inputs(), 700, 707), some.inputs());
      first.fill(3, some);
      assertArrayEquals(new float[7], some.targets());
    }

    Multiset<Float> drawn = HashMultiset.create(Floats.asList(all.inputs()));
    for (int x = 0; x < 1200; x++) {
      assertEquals(x < 900 ? 1 : 3, drawn.count((float) x));
    }
  }

  @Test
  @Tag("gate")
  void theSchemaHasAClassOfOneRowInTheLastFile() throws IOException {
    write("d/1.csv", 0, 40_000, 40_009);
    write("d/2.csv", 40_000, 40_010, 40_009);

    assertEquals(List.of(40_009, 1), open(make("d", "label:y")).fingerprint().classSizes());
  }

  @Test
  void parquetShardsGiveTheExamplesOfTheWholeFolder() {
    Path table = Path.of("src/test/resources/formats/spark").toAbsolutePath();
    ShardedExamples data = open(make(table.toString(), "label:renewed,missing:mean"));
    Dataset whole = data.outsideShards("test", table.resolveSibling("members.csv"));
    Batch all = new Batch(whole.shape(), 60);
    IntStream.range(0, 60).forEach(k -> whole.read(k, all, k));
    int width = whole.shape().features();

    assertEquals(
        Set.copyOf(Lists.partition(Floats.asList(all.inputs()), width)),
        Set.copyOf(Lists.partition(Floats.asList(batch(data, 0, 60, 0, 1, 2)), width)));
    assertTrue(
        data.skew(Map.of(0, new int[] {0}, 1, new int[] {1}, 2, new int[] {2}))
            .orElseThrow()
            .endsWith("in column city"));
    assertRefused("is also a shard", () -> data.outsideShards("test", table));
  }

  @Test
  void aChangedTruncatedOrMissingShardIsNamedButOnlyToItsWorker() throws IOException {
    write("d/1.csv", 10, 50, 30);
    Path second = write("d/2.csv", 50, 90, 70);
    ShardedExamples data = open(make("d", "label:y"));
    float[] before = batch(data, 3, 8, 1);
    assertEquals(
        Optional.empty(),
        open(make("d", "label:y,scale:false,number:x"))
            .skew(Map.of(0, new int[] {0}, 1, new int[] {1})));

    FileTime time = Files.getLastModifiedTime(second);
    Files.setLastModifiedTime(write("d/2.csv", 50, 90, 71), time);
    assertRefused("2.csv: has changed", () -> batch(data, 3, 8, 1));
    write("d/2.csv", 50, 89, 70);
    assertRefused("2.csv: is truncated", () -> batch(data, 3, 8, 1));
    Files.delete(second);
    assertRefused("2.csv: is missing", () -> batch(data, 3, 8, 1));
    assertEquals(8, batch(data, 3, 8, 0).length);
    write("d/2.csv", 50, 90, 70);
    assertArrayEquals(before, batch(data, 3, 8, 1));
  }

  @Test
  void aDamagedOrLostCopyIsDecodedAgainByACheckAndDuringARun() throws IOException {
    write("d/1.csv", 0, 900, 450);
    write("d/2.csv", 900, 1800, 1350);
    Manifest manifest = make("d", "label:y");
    ShardedExamples data = open(manifest);
    float[] expected = batch(data, 0, 1800, 0, 1);
    Path copy =
        new ShardStore(manifest, Optional.empty(), folder.resolve("cache"))
            .open(manifest.shards().get(1), false)
            .rows()
            .path();
    byte[] sound = Files.readAllBytes(copy);
    String stamp = LocalShard.stampOf(copy);
    assertEquals(List.of(), data.problems(true));
    assertEquals(stamp, LocalShard.stampOf(copy));

    for (int place : new int[] {3, sound.length / 2, sound.length - 1}) {
      damage(copy, place);
      assertEquals(List.of(), data.problems(true));
      assertArrayEquals(sound, Files.readAllBytes(copy));
      damage(copy, place);
      assertArrayEquals(expected, batch(data, 0, 1800, 0, 1));
    }
    try (BatchSampler running = new BatchSampler(data, new int[] {0, 1}, new Seed(1))) {
      Batch batch = new Batch(data.shape(), 1800);
      running.fill(1, batch);
      Files.delete(copy);
      running.fill(0, batch);
      assertArrayEquals(expected, batch.inputs());
    }
  }

  private static void damage(Path file, int place) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[place] ^= 1;
    Files.write(file, bytes);
  }

  @Test
  void aCopyThatStaysDamagedIsRefused() throws IOException {
    LocalShard shard = numbered(0, 5, 1);
    damage(shard.rows().path(), 3);

    assertRefused(
        "wrong checksum; check the disk",
        () -> new WorkerRows(List.of(shard)).read(new int[] {0}, 5, RowFile.buffer(5, 1)));
  }

  @Test
  void aCheckUnpacksADamagedCopyOfRecordsAgain() throws IOException {
    Path file = Pictures.writeImagenet(folder.resolve("train-00000-of-00001"), 3, 2);
    byte[] sound = Files.readAllBytes(file);
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(sound);
    }
    ShardedExamples data =
        open(ManifestMaker.of(PluginSpec.parse("imagenet,image-size:8,data-dir:" + folder)));
    Path copy = StreamedRecords.seekable(file, folder.resolve("cache"));
    damage(copy, 99);

    assertEquals(List.of(), data.problems(true));
    assertArrayEquals(sound, Files.readAllBytes(copy));
  }

  @Test
  void mergedPartsGoToTheWorkersOfTheirNodes() throws IOException {
    for (int k = 0; k < 5; k++) {
      write(k / 3 + "/part-" + k % 3 + ".csv", 10 * k, 10 * k + 10, 10 * k + 5);
    }
    Manifest first = make("0", "label:y");
    Path schema = Files.writeString(folder.resolve("schema.json"), first.schemaJson());
    Path a = Files.writeString(folder.resolve("a.json"), first.toJson());
    Path b = Files.writeString(folder.resolve("b.json"), make("1", "schema:" + schema).toJson());
    Path other = Files.writeString(folder.resolve("c.json"), make("1", "label:y").toJson());
    Manifest all = Manifest.merge(List.of(a, b));

    assertArrayEquals(new int[][] {{0, 1, 2, 3, 4}}, all.assign(1));
    assertArrayEquals(new int[][] {{0, 2}, {3, 4}, {1}}, all.assign(3));
    assertRefused("take at most 5 workers", () -> all.assign(6));
    assertEquals(
        List.of(),
        new ShardedExamples(
                all, Optional.of(folder), folder.resolve("cache"), true, () -> ShardNotes.NONE)
            .problems(true));
    assertRefused("has another schema", () -> Manifest.merge(List.of(a, other)));
    assertRefused("is also in", () -> Manifest.merge(List.of(a, a)));
    Files.writeString(a, first.toJson().replace("part-0", "../part-0"));
    assertRefused("a path below", () -> Manifest.read(a));
    Files.writeString(a, first.toJson().replace("part-1", "part-0"));
    assertRefused("lists the shard part-0.csv twice", () -> Manifest.read(a));
  }

  @Test
  void recordShardsGiveEachImageOnceAndNoticeAChange() throws IOException {
    Path file = Pictures.writeImagenet(folder.resolve("train-00000-of-00001"), 3, 2);
    Manifest manifest =
        ManifestMaker.of(PluginSpec.parse("imagenet,image-size:8,augment:none,data-dir:" + folder));
    ShardedExamples data = open(manifest);
    Dataset whole = manifest.format().test(file, Optional.empty());
    Batch expected = new Batch(data.shape(), 6);
    Batch streamed = new Batch(data.shape(), 6);
    try (BatchSampler all = new BatchSampler(whole, IntStream.range(0, 6).toArray(), new Seed(1));
        BatchSampler own = new BatchSampler(data, new int[] {0}, new Seed(1))) {
      all.fill(0, expected);
      own.fill(1, streamed);
      assertEquals(labels(expected), labels(streamed));
      for (BatchOrder order : List.of(BatchOrder.BALANCED, BatchOrder.SOFTLY_BALANCED)) {
        try (BatchStream balanced = data.batches(new int[] {0}, new Seed(1), order)) {
          balanced.read(2, streamed);
          assertEquals(labels(expected), labels(streamed));
        }
      }

      Pictures.writeImagenet(file, 3, 3);
      assertRefused("has changed while it was in use", () -> own.fill(2, streamed));
    }
  }

  @Test
  void labelsMayStartAtZeroInShardsAndInOneProcess() throws IOException {
    Pictures.writeImagenet(folder.resolve("train-00000-of-00001"), 3, 2, 0);
    Path tests = Pictures.writeImagenet(folder.resolve("validation-00000-of-00001"), 3, 1, 0);
    PluginSpec spec = PluginSpec.parse("imagenet,image-size:8,augment:none,data-dir:" + folder);
    assertRefused("first-label:0", () -> ManifestMaker.of(spec));

    String json = ManifestMaker.of(spec.set("first-label", "0")).toJson();
    ShardedExamples data = open(Manifest.read(Files.writeString(folder.resolve("m.json"), json)));

    assertTrue(json.startsWith("{\n  \"format\": 4"), json);
    assertEquals(List.of(2, 2, 2), data.fingerprint().classSizes());
    assertEquals(List.of(1, 1, 1), data.outsideShards("test", tests).fingerprint().classSizes());
    assertEquals(
        List.of(2, 2, 2),
        new ImagenetFiles()
            .load(Optional.of(folder), 8, FolderOptions.DEFAULTS, 0)
            .train()
            .fingerprint()
            .classSizes());
  }

  private static Map<List<Float>, Float> labels(Batch batch) {
    List<List<Float>> images =
        Lists.partition(Floats.asList(batch.inputs()), batch.shape().features());
    return IntStream.range(0, batch.size())
        .boxed()
        .collect(Collectors.toMap(images::get, k -> batch.targets()[k]));
  }
}
