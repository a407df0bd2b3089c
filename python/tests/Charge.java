import dev.garrison.experiments.privacy.PrivacyLedger;
import dev.garrison.experiments.privacy.SampledGaussian;
import java.io.IOException;
import java.nio.file.Path;

/** Charges 100 gradients to a home's ledger, and holds it until the input ends. */
final class Charge {
  private Charge() {}

  public static void main(String[] words) throws IOException {
    try (PrivacyLedger ledger = PrivacyLedger.open(Path.of(words[0]))) {
      SampledGaussian mechanism = new SampledGaussian(0.04, 1.5);
      System.out.println(
          ledger.charge(mechanism, 100) + " left=" + ledger.account().gradientsLeft(mechanism));
      System.in.readAllBytes();
    }
  }
}
