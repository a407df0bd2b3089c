package dev.garrison.experiments.privacy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.zip.CRC32;

/**
 * The stored form of a {@link PrivacyAccount}, which the Python package shares: a JSON object of
 * numbers, with 0 for what is absent. Its checksum is the CRC-32 of the numbers before it as
 * big-endian doubles, so it does not depend on how a language prints them. Format 2 adds the text
 * {@code unit}, whose UTF-8 bytes follow in the checksum. In format 3, the unit {@code row} means
 * single rows, and no column.
 */
final class LedgerFile {
  private record Stored(
      int format,
      double epsilon,
      double delta,
      int rows,
      double order,
      double spent,
      long gradients,
      double rate,
      double noise,
      Optional<String> unit,
      long checksum) {}

  private static final StoredJson<Stored> JSON =
      new StoredJson<>(
          Stored.class, StoredFormat.PRIVACY_LEDGER, Json.COMPACT, "put the latest ledger back");

  private LedgerFile() {}

  static PrivacyAccount read(Path file) {
    Optional<Stored> stored;
    try {
      stored = JSON.parseIntact(file, new String(Files.readAllBytes(file), UTF_8));
    } catch (IOException e) {
      throw unusable(file, Files.notExists(file) ? "is missing" : "cannot be read").because(e);
    }
    try {
      return stored.flatMap(LedgerFile::account).orElseThrow(() -> unusable(file, "is damaged"));
    } catch (UserException impossible) {
      throw unusable(file, "is damaged").because(impossible);
    }
  }

  /** Returns no account if the checksum differs. */
  private static Optional<PrivacyAccount> account(Stored stored) {
    OptionalInt rows = stored.rows == 0 ? OptionalInt.empty() : OptionalInt.of(stored.rows);
    PrivacyBudget budget = new PrivacyBudget(stored.epsilon, stored.delta, rows, stored.unit);
    Optional<SampledGaussian> latest =
        stored.gradients == 0
            ? Optional.empty()
            : Optional.of(new SampledGaussian(stored.rate, stored.noise));
    PrivacyAccount account =
        new PrivacyAccount(budget, stored.order, stored.spent, stored.gradients, latest);
    if (stored.checksum != stored(account).checksum) {
      return Optional.empty();
    }
    if (stored.format < 3 && stored.unit.equals(Optional.of(PrivacyBudget.ROW))) {
      // This spelling finds the same column
      account =
          new PrivacyAccount(
              budget.withUnit("Row"), stored.order, stored.spent, stored.gradients, latest);
    }
    return Optional.of(account);
  }

  static UserException unusable(Path file, String state) {
    return new UserException(
        "%s: the privacy ledger %s, so what this home has spent is unknown; put the latest ledger back, or regard the budget as spent"
            .formatted(file, state));
  }

  /** Replaces the file in one step, and returns once the disk has it. */
  static void write(Path file, PrivacyAccount account) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Durable.writePrivate(file, temporary, JSON.text(stored(account)).getBytes(UTF_8));
  }

  private static Stored stored(PrivacyAccount account) {
    PrivacyBudget budget = account.budget();
    int rows = budget.rows().orElse(0);
    double rate = account.latest().map(SampledGaussian::rate).orElse(0.0);
    double noise = account.latest().map(SampledGaussian::noise).orElse(0.0);
    ByteBuffer bytes = ByteBuffer.allocate(8 * Double.BYTES);
    bytes.putDouble(budget.epsilon()).putDouble(budget.delta()).putDouble(rows);
    bytes.putDouble(account.order()).putDouble(account.spent());
    bytes.putDouble((double) account.gradients()).putDouble(rate).putDouble(noise);
    CRC32 crc = new CRC32();
    crc.update(bytes.flip());
    budget.unit().ifPresent(unit -> crc.update(unit.getBytes(UTF_8)));
    return new Stored(
        StoredFormat.PRIVACY_LEDGER.current(),
        budget.epsilon(),
        budget.delta(),
        rows,
        account.order(),
        account.spent(),
        account.gradients(),
        rate,
        noise,
        budget.unit(),
        crc.getValue());
  }
}
