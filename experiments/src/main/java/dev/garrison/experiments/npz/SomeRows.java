package dev.garrison.experiments.npz;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.ImmutableIntArray;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import java.util.List;
import java.util.Optional;

/** One part of an array that was split. Its fingerprint covers every value of the array. */
record SomeRows(NpzDataset all, ImmutableIntArray rows, List<String> classes) implements Dataset {
  @Override
  public DataShape shape() {
    return all.shape();
  }

  @Override
  public int size() {
    return rows.length();
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    all.read(rows.get(index), batch, slot);
  }

  @Override
  public float target(int index) {
    return all.target(rows.get(index));
  }

  @Override
  public Optional<String> source(int index) {
    return all.source(rows.get(index));
  }

  @Override
  public DatasetFingerprint fingerprint() {
    Hasher contents =
        Hashing.murmur3_128().newHasher().putUnencodedChars(all.fingerprint().contents());
    rows.forEach(contents::putInt);
    return DatasetFingerprint.of(this, classes, contents.hash());
  }
}
