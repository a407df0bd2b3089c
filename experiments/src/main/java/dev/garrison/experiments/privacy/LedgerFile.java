package dev.garrison.experiments.privacy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.text.UserJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.zip.CRC32;

/**
 * The stored form of a {@link PrivacyAccount}, which the Python package shares: a JSON object of
 * numbers, with 0 for what is absent. Its checksum is the CRC-32 of the {@link #FIELDS} as
 * big-endian doubles, so it does not depend on how a language prints them. Format 2 adds the text
 * {@code unit}, whose UTF-8 bytes follow in the checksum. In format 3, the unit {@code row} means
 * single rows, and no column.
 */
final class LedgerFile {
  private static final List<String> FIELDS =
      List.of("epsilon", "delta", "rows", "order", "spent", "gradients", "rate", "noise");

  private LedgerFile() {}

  static PrivacyAccount read(Path file) {
    if (Files.notExists(file)) {
      throw unusable(file, "is missing");
    }
    UserJson json;
    String version;
    try {
      json = UserJson.read(file);
      version = json.get(StoredFormat.KEY).tree().toString();
    } catch (UserException e) {
      throw unusable(file, Files.isReadable(file) ? "is damaged" : "cannot be read").because(e);
    }
    StoredFormat.PRIVACY_LEDGER.check(file, version);
    try {
      return account(json);
    } catch (UserException e) {
      throw unusable(file, "is damaged").because(e);
    }
  }

  private static PrivacyAccount account(UserJson json) {
    int rows = json.get("rows").integer();
    long gradients = (long) json.get("gradients").real();
    PrivacyAccount account =
        new PrivacyAccount(
            new PrivacyBudget(
                json.get("epsilon").real(),
                json.get("delta").real(),
                rows == 0 ? OptionalInt.empty() : OptionalInt.of(rows),
                json.find("unit").map(UserJson::text)),
            json.get("order").real(),
            json.get("spent").real(),
            gradients,
            gradients == 0
                ? Optional.empty()
                : Optional.of(
                    new SampledGaussian(json.get("rate").real(), json.get("noise").real())));
    if ((long) json.get("checksum").real() != checksum(account)) {
      throw json.error("the checksum differs");
    }
    if (json.get(StoredFormat.KEY).integer() < 3
        && account.budget().unit().equals(Optional.of(PrivacyBudget.ROW))) {
      // This spelling finds the same column
      return new PrivacyAccount(
          account.budget().withUnit("Row"),
          account.order(),
          account.spent(),
          account.gradients(),
          account.latest());
    }
    return account;
  }

  static UserException unusable(Path file, String state) {
    return new UserException(
        "%s: the privacy ledger %s, so what this home has spent is unknown; put the latest ledger back, or regard the budget as spent"
            .formatted(file, state));
  }

  /** Replaces the file in one step, and returns once the disk has it. */
  static void write(Path file, PrivacyAccount account) throws IOException {
    JsonObject json = StoredFormat.PRIVACY_LEDGER.newObject();
    List<Number> values = values(account);
    for (int k = 0; k < FIELDS.size(); k++) {
      json.addProperty(FIELDS.get(k), values.get(k));
    }
    account.budget().unit().ifPresent(unit -> json.addProperty("unit", unit));
    json.addProperty("checksum", checksum(account));
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Durable.writePrivate(file, temporary, (json + "\n").getBytes(UTF_8));
  }

  private static List<Number> values(PrivacyAccount account) {
    return List.of(
        account.budget().epsilon(),
        account.budget().delta(),
        account.budget().rows().orElse(0),
        account.order(),
        account.spent(),
        account.gradients(),
        account.latest().map(SampledGaussian::rate).orElse(0.0),
        account.latest().map(SampledGaussian::noise).orElse(0.0));
  }

  private static long checksum(PrivacyAccount account) {
    List<Number> values = values(account);
    ByteBuffer bytes = ByteBuffer.allocate(Double.BYTES * values.size());
    values.forEach(value -> bytes.putDouble(value.doubleValue()));
    CRC32 crc = new CRC32();
    crc.update(bytes.flip());
    account.budget().unit().ifPresent(unit -> crc.update(unit.getBytes(UTF_8)));
    return crc.getValue();
  }
}
