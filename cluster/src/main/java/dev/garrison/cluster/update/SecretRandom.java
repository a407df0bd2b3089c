package dev.garrison.cluster.update;

import com.google.common.base.Preconditions;
import dev.garrison.core.Seed;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;

/**
 * The keystream of AES-256 in counter mode, under a fresh key that is never stored. SecureRandom
 * itself is too slow for a number per parameter. One thread at a time.
 */
final class SecretRandom implements RandomSource, RandomGenerator {
  private static final int WORDS = 512;

  private final Cipher cipher;
  private final byte[] zeros = new byte[WORDS * Long.BYTES];
  private final ByteBuffer bytes = ByteBuffer.allocate(zeros.length).order(ByteOrder.nativeOrder());
  private final long[] words = new long[WORDS];
  private int next = WORDS;

  SecretRandom() {
    try {
      KeyGenerator keys = KeyGenerator.getInstance("AES");
      keys.init(256, new SecureRandom());
      cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(Cipher.ENCRYPT_MODE, keys.generateKey());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM lacks AES-256 in counter mode", e);
    }
  }

  @Override
  public long nextLong() {
    if (next == WORDS) {
      refill();
    }
    return words[next++];
  }

  private void refill() {
    try {
      int written = cipher.update(zeros, 0, zeros.length, bytes.array());
      Preconditions.checkState(written == zeros.length, "the cipher held back some bytes");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
    bytes.asLongBuffer().get(words);
    next = 0;
  }

  @Override
  public Seed seed() {
    return new Seed(nextLong());
  }

  @Override
  public RandomGenerator generator(long number) {
    return this;
  }
}
