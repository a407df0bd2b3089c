package dev.garrison.data.tables;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Preconditions;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Multiset;
import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.core.Seed;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.TableRequest;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Keeps a site's rows on their side of the test split. A table that is seen for the first time is
 * split as in a rehearsal; rows that come later go by their hash. Used once.
 */
final class SplitMemory {
  private static final StoredJson<Stored> JSON =
      new StoredJson<>(
          Stored.class,
          StoredFormat.SITE_DATA,
          Json.COMPACT,
          "restore it, or delete it to split anew");

  /** The file has nine bytes for each row, in Base64: the hash, and 1 for a test row. */
  private record Stored(double share, long seed, String rows) {
    Stored {
      Preconditions.checkArgument(Base64.getDecoder().decode(rows).length % (Long.BYTES + 1) == 0);
    }
  }

  private final Path file;
  private final TableRequest request;

  /** Whether a row is for tests. Equal rows have an entry each, since the split may part them. */
  private final ListMultimap<Long, Boolean> sides =
      MultimapBuilder.linkedHashKeys().arrayListValues(1).build();

  private int remembered;

  SplitMemory(Path file, TableRequest request) {
    this.file = file;
    this.request = request;
  }

  HeldOut divide(ImmutableLongArray keys, HeldOut first, Seed seed, Notes notes) {
    JSON.find(file).ifPresent(stored -> recall(stored, notes));
    remembered = sides.size();
    boolean known = keys.stream().anyMatch(sides::containsKey);
    if (!known && remembered > 0) {
      notes.warn(
          "none of its rows was seen before, so the test rows are drawn anew; if only its columns changed, former training rows are among them");
    }
    BitSet test = new BitSet();
    IntStream.of(
            (known ? HeldOut.byKey(keys.length(), keys::get, request.testShare(), seed) : first)
                .held())
        .forEach(test::set);
    Multiset<Long> seen = HashMultiset.create();
    for (int row = 0; row < keys.length(); row++) {
      List<Boolean> copies = sides.get(keys.get(row));
      int copy = seen.add(keys.get(row), 1);
      if (copy == copies.size()) {
        copies.add((known && copy > 0) ? copies.get(0) : test.get(row));
      }
      test.set(row, copies.get(copy));
    }
    if (test.isEmpty() || test.cardinality() == keys.length()) {
      throw notes.refusal(
          "has no %s row left; add rows, or delete %s to split anew",
          test.isEmpty() ? "test" : "training", file);
    }
    return HeldOut.exactly(keys.length(), test);
  }

  private void recall(Stored stored, Notes notes) {
    if (stored.share() != request.testShare() || stored.seed() != request.dataSeed()) {
      notes.warn(
          "test-share or data-seed has changed, so the test rows are drawn anew, and former training rows are among them");
      return;
    }
    ByteBuffer rows = ByteBuffer.wrap(Base64.getDecoder().decode(stored.rows()));
    while (rows.hasRemaining()) {
      sides.put(rows.getLong(), rows.get() == 1);
    }
  }

  /** Stores any new rows, in a file that only its owner can read. */
  void save() {
    if (sides.size() == remembered) {
      return;
    }
    ByteBuffer rows = ByteBuffer.allocate(sides.size() * (Long.BYTES + 1));
    sides.forEach((key, test) -> rows.putLong(key).put((byte) (test ? 1 : 0)));
    Stored stored =
        new Stored(
            request.testShare(),
            request.dataSeed(),
            Base64.getEncoder().encodeToString(rows.array()));
    UncheckedIo.run(() -> Durable.writePrivate(file, JSON.text(stored).getBytes(UTF_8)));
  }
}
