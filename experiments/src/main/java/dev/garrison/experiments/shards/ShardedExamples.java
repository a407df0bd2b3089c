package dev.garrison.experiments.shards;

import com.google.common.base.Ascii;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.core.text.Escape;
import dev.garrison.data.sources.PackedSources;
import dev.garrison.data.votes.ClaimedCounts;
import dev.garrison.data.votes.Vote;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import dev.garrison.experiments.ShardedDataset;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A manifest's examples. No shard is touched until a worker asks for it. Immutable, any thread. */
public final class ShardedExamples implements ShardedDataset, PackedSources.Holder {
  private static final int COUNTED_CLASSES = 1000;

  private final Manifest manifest;
  private final ShardStore store;
  private final boolean capsCounts;
  private final Supplier<ShardNotes> notes;

  /**
   * The same, with a choice of whether it {@link #capsCounts}, and with notes that only a server
   * reads.
   */
  public ShardedExamples(
      Manifest manifest,
      Optional<Path> dataDir,
      Path cache,
      boolean capsCounts,
      Supplier<ShardNotes> notes) {
    this.notes = Suppliers.memoize(notes::get);
    this.capsCounts = capsCounts;
    this.manifest = manifest;
    store = new ShardStore(manifest, dataDir, cache);
  }

  /**
   * Reads examples by the same schema, and refuses those that are a shard.
   *
   * @param role {@code test} or {@code validation}, for the message
   */
  public Dataset outsideShards(String role, Path path) {
    ShardFormat format = manifest.format();
    Dataset test = format.test(path, packedSources().map(PackedSources::column));
    Set<String> shards = manifest.shards().stream().map(Shard::sha256).collect(Collectors.toSet());
    for (Path file : UncheckedIo.get(() -> format.testFiles(path))) {
      if (Files.isRegularFile(file) && shards.contains(LocalShard.sha256(file))) {
        throw new UserException(
            "shards: the %s file %s is also a shard; move it out of their folder, and write a new manifest"
                .formatted(role, file));
      }
    }
    return test;
  }

  @Override
  public Optional<PackedSources> packedSources() {
    return Optional.ofNullable(notes.get().sources());
  }

  @Override
  public List<String> warnings() {
    return notes.get().warnings();
  }

  @Override
  public DataShape shape() {
    return manifest.schema().shape();
  }

  @Override
  public Schema schema() {
    return manifest.schema();
  }

  @Override
  public SchemaAnnotations annotations() {
    return manifest.annotations();
  }

  @Override
  public int size() {
    return manifest.rows();
  }

  @Override
  public int shards() {
    return manifest.size();
  }

  @Override
  public int rows(int shard) {
    return manifest.shards().get(shard).rows();
  }

  @Override
  public int[] classSizes(IntStream shards) {
    int[] sizes = new int[shape().classes()];
    shards
        .mapToObj(manifest.shards()::get)
        .forEach(shard -> Arrays.setAll(sizes, k -> sizes[k] + shard.classes().get(k)));
    return sizes;
  }

  @Override
  public BatchStream batches(int[] shards, Seed seed, BatchOrder order) {
    WorkerRows rows =
        new WorkerRows(entries(shards).stream().map(shard -> store.open(shard, false)).toList());
    return order == BatchOrder.BALANCED || order == BatchOrder.SOFTLY_BALANCED
        ? BalancedRows.batches(manifest.format(), rows, seed, order, shape().classes())
        : manifest.format().batches(rows, seed);
  }

  @Override
  public Optional<String> skew(Map<Integer, int[]> shardsByWorker) {
    return Skew.of(
        manifest, ImmutableMap.copyOf(Maps.transformValues(shardsByWorker, this::entries)));
  }

  @Override
  public List<String> misfits() {
    List<String> lines = new ArrayList<>(Skew.misfits(manifest));
    if (!manifest.leftOut().isEmpty()) {
      lines.add(
          "the manifest leaves out %s for labels that do not fit, and a worker without a shard repeats another's; correct the labels, and write a new manifest"
              .formatted(
                  Escape.oneLine(
                      Ascii.truncate(String.join(", ", manifest.leftOut()), 300, "..."))));
    }
    return lines;
  }

  @Override
  public String names(int[] shards) {
    return Skew.names(
        manifest,
        ImmutableList.sortedCopyOf(
            Comparator.comparingInt(Shard::rows).reversed(), entries(shards)));
  }

  @Override
  public boolean capsCounts() {
    return capsCounts;
  }

  @Override
  public long[] cappedClassSizes() {
    // A host may list any number of shards, so hosts vote where there are enough of them
    Collection<List<Shard>> hosts =
        manifest.shards().stream().collect(Collectors.groupingBy(Shard::part)).values();
    List<List<Shard>> voters =
        hosts.size() > 2 ? List.copyOf(hosts) : Lists.partition(manifest.shards(), 1);
    long[] claims =
        voters.stream().mapToLong(own -> own.stream().mapToLong(Shard::rows).sum()).toArray();
    long cap = ClaimedCounts.cap(claims, capsCounts ? Vote.usualF(claims.length) : 0);
    long[] sizes = new long[shape().classes()];
    for (int voter = 0; voter < claims.length; voter++) {
      double share = Math.min(1, (double) cap / claims[voter]);
      for (Shard shard : voters.get(voter)) {
        Arrays.setAll(sizes, k -> sizes[k] + (long) Math.ceil(share * shard.classes().get(k)));
      }
    }
    return sizes;
  }

  private List<Shard> entries(int[] shards) {
    return IntStream.of(shards).mapToObj(manifest.shards()::get).toList();
  }

  @Override
  public ImmutableList<String> problems(boolean thorough) {
    ImmutableList.Builder<String> problems = ImmutableList.builder();
    for (Shard shard : thorough ? manifest.shards() : List.<Shard>of()) {
      try {
        store.open(shard, true);
      } catch (UserException e) {
        problems.add(e.getMessage());
      }
    }
    return problems.build();
  }

  @Override
  public DatasetFingerprint fingerprint() {
    return new DatasetFingerprint(
        shape().input(),
        shape().classes(),
        size(),
        schema().label() instanceof Label.Classes classes ? classes.names() : List.of(),
        IntStream.of(classSizes(IntStream.range(0, shards())))
            .limit(COUNTED_CLASSES)
            .boxed()
            .toList(),
        "",
        manifest.digest());
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    throw notHere();
  }

  @Override
  public float target(int index) {
    throw notHere();
  }

  @Override
  public Dataset subset(int[] indices) {
    throw notHere();
  }

  private static UserException notHere() {
    return new UserException(
        "shards: this needs all training rows in one process, and each worker reads only its own; try it on a sample, with csv or imagenet");
  }
}
