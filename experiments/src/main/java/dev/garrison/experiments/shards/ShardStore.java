package dev.garrison.experiments.shards;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import dev.garrison.core.Reason;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.ProcessLock;
import dev.garrison.data.tables.StreamedTable;
import dev.garrison.experiments.datasets.StreamedRecords;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;

/** Finds and verifies a manifest's shards on this host, and decodes each once. Any thread. */
final class ShardStore {
  /** Raise it when a file's decoded rows change, so that older copies are not used. */
  private static final int DECODER = 1;

  private static final String RESTORE = "; restore it, or write the manifest again for a new run";

  private final Manifest manifest;
  private final ShardFormat format;
  private final Optional<Path> dataDir;
  private final Path cache;

  ShardStore(Manifest manifest, Optional<Path> dataDir, Path cache) {
    this.manifest = manifest;
    format = manifest.format();
    this.dataDir = dataDir;
    this.cache = cache;
  }

  /**
   * Reads the shard only if it was written to since it was last verified, or to be thorough. A
   * thorough call also reads the cached copies, and replaces damaged ones.
   */
  @SuppressWarnings("try")
  LocalShard open(Shard shard, boolean thorough) {
    Path folder = folder(shard);
    Path source = folder.resolve(shard.name());
    if (Files.notExists(source)) {
      throw LocalShard.refusal(
          source, "is missing; copy it to this host, or name its folder with data-dir:PATH");
    }
    String key =
        Hashing.sha256()
            .hashString(DECODER + manifest.decoding() + shard.contents(), UTF_8)
            .toString();
    LocalShard local =
        new LocalShard(
            source,
            LocalShard.stampOf(source),
            new RowFile(cache.resolve(key + ".rows"), shard.rows(), format.width()),
            () -> open(shard, true));
    long bytes = source.toFile().length();
    if (bytes != shard.bytes()) {
      throw LocalShard.refusal(
          source,
          "%s: it has %d bytes, and the manifest says %d%s"
              .formatted(
                  bytes < shard.bytes() ? "is truncated or changed" : "has changed",
                  bytes,
                  shard.bytes(),
                  RESTORE));
    }
    try {
      Durable.createFolders(cache, Durable.permissions("rwx------"));
      try (ProcessLock lock =
          ProcessLock.acquire(cache.resolve(key + ".lock"), ProcessLock.Mode.EXCLUSIVE)) {
        Path verified = cache.resolve(key + ".verified");
        byte[] stamp = local.stamp().getBytes(UTF_8);
        boolean decoded = isDecoded(local, thorough);
        if (thorough
            || !decoded
            || !Files.exists(verified)
            || !Arrays.equals(Files.readAllBytes(verified), stamp)) {
          if (!LocalShard.sha256(source).equals(shard.sha256())) {
            throw LocalShard.refusal(
                source, "has changed: its SHA-256 is not the manifest's" + RESTORE);
          }
          Files.write(verified, stamp);
        }
        if (!decoded) {
          decode(
              folder,
              local,
              Set.copyOf(shard.totals().orElse(List.of())),
              cache.resolve(key + ".part"));
        }
        if (thorough && format instanceof RecordShards) {
          StreamedRecords.seekable(source, cache);
        }
      }
      return local;
    } catch (IOException | UncheckedIOException e) {
      throw LocalShard.refusal(
              source,
              "its decoded copy of %d MB cannot be written to %s: %s; free some space, or set GARRISON_SHARD_CACHE to another folder"
                  .formatted(1 + (local.rows().bytes() >> 20), cache, Reason.of(e)))
          .because(e);
    }
  }

  /**
   * Parts may have files of the same names, so one folder can hold each in a numbered subfolder.
   */
  private Path folder(Shard shard) {
    return dataDir
        .map(dir -> dir.resolve(Integer.toString(shard.part())))
        .filter(dir -> Files.exists(dir.resolve(shard.name())))
        .or(() -> dataDir)
        .orElseGet(() -> manifest.folder(shard));
  }

  private boolean isDecoded(LocalShard shard, boolean thorough) throws IOException {
    RowFile rows = shard.rows();
    if (!Files.exists(rows.path())) {
      return false;
    }
    try {
      if (Files.size(rows.path()) != rows.bytes()) {
        throw new IOException("it has a wrong length");
      } else if (thorough) {
        rows.verify();
      }
      if (format instanceof TableShards table && table.hasSparseCells()) {
        SparseFile.beside(rows).verify(thorough);
      }
      return true;
    } catch (ClosedByInterruptException stopped) {
      throw stopped;
    } catch (IOException e) {
      LogManager.getLogger()
          .info(
              "shard {}: its decoded copy {} is damaged ({}), and is made again",
              shard.source(),
              rows.path(),
              Reason.of(e));
      // The disk may have no room for two copies
      Files.delete(rows.path());
      return false;
    }
  }

  /** Logs nothing, since the shard's notes were logged when the manifest was made. */
  private void read(Path folder, LocalShard shard, Set<Long> totals, Consumer<double[]> rows)
      throws IOException {
    if (format instanceof TableShards shards && shards.hasSparseCells()) {
      SparseFile file = SparseFile.beside(shard.rows());
      StreamedTable table = shards.table();
      file.write(sparse ->
          table.read(
              folder,
              shard.source(),
              totals,
              unlogged -> {},
              (raw, cells) -> {
                rows.accept(raw);
                sparse.accept(cells);
              }));
    } else {
      format.read(folder, shard.source(), totals, unlogged -> {}, rows);
    }
  }

  private void decode(Path folder, LocalShard shard, Set<Long> totals, Path part)
      throws IOException {
    RowFile rows = shard.rows();
    LogManager.getLogger()
        .info(
            "decoding the shard {} into {} ({} MB)",
            shard.source(),
            cache,
            1 + (rows.bytes() >> 20));
    try {
      Files.deleteIfExists(part);
      try (OutputStream out =
          new BufferedOutputStream(
              Files.newOutputStream(Files.createFile(part, Durable.ownerOnly())), 1 << 16)) {
        read(folder, shard, totals, rows.writer(out));
      }
      shard.checkUnchanged();
      if (Files.size(part) != rows.bytes()) {
        throw LocalShard.refusal(
            shard.source(),
            "does not have the manifest's %d rows; write the manifest again"
                .formatted(rows.size()));
      }
      Durable.publish(part, rows.path());
    } finally {
      Files.deleteIfExists(part);
    }
  }
}
