package dev.garrison.cloud;

import static java.util.Objects.requireNonNullElse;

import com.google.common.base.Throwables;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.ExitStatus;
import dev.garrison.core.Failure;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** Amazon refuses what is no mistake, having no such machine to spare for example. */
final class AmazonException extends RuntimeException implements ExitStatus {
  private static final long serialVersionUID = 1L;

  private static final int UNAUTHORIZED = 401;

  /** What Amazon calls a refusal, and what to do about it. */
  private record Known(String code, String remedy, boolean mistake) {}

  private static final String SIGN_IN = "sign in again, and see that this machine's clock is right";

  /** The first that matches counts. */
  private static final List<Known> KNOWN =
      List.of(
          new Known("InvalidAMIID.*", "look at image_id; every region has its own", true),
          new Known("InvalidKeyPair.*", "look at key_name; every region has its own", true),
          new Known("Invalid(Security)?Group.*", "look at security_group", true),
          new Known(
              "VPCIdNotSpecified|InvalidSubnet.*",
              "name a subnet of this region in subnet_id",
              true),
          new Known(
              ".*ServiceLinkedRole.*",
              "an administrator must create the role AWSServiceRoleForEC2Spot once",
              false),
          new Known("SpotMaxPriceTooLow", "bid more with spot_price", true),
          new Known("Insufficient.*Capacity", "try later, or another type or zone", false),
          new Known("RequestLimitExceeded", "try again in a minute", false),
          new Known(".*(Limit|Count)Exceeded", "Amazon raises the account's limit if asked", false),
          new Known("UnauthorizedOperation", "the account's administrator can permit it", false),
          new Known("InvalidClientTokenId|SignatureDoesNotMatch|.*Expired.*", SIGN_IN, false),
          new Known("(Invalid|Missing|Unsupported|Unknown).*", "look at the file's keys", true));

  private AmazonException(String message, Throwable cause) {
    super(message, cause);
  }

  /**
   * The error for people: a {@link UserException} where they can correct it, an {@link
   * UncheckedIOException} where there was no answer, and one of these for all else.
   */
  static RuntimeException of(SdkException failure) {
    if (!(failure instanceof AwsServiceException refusal) || refusal.awsErrorDetails() == null) {
      return new UncheckedIOException(
          "EC2 cannot be reached: "
              + Reason.of(Throwables.getRootCause(failure))
              + "; look at the network, and at region",
          new IOException(failure));
    }
    if (refusal.statusCode() == UNAUTHORIZED) {
      // The JDK's client keeps back what was said with that
      return new AmazonException("Amazon does not accept the credentials; " + SIGN_IN, failure);
    }
    AwsErrorDetails details = refusal.awsErrorDetails();
    String code = requireNonNullElse(details.errorCode(), "HTTP " + refusal.statusCode());
    // Behind that are a thousand letters for the administrator's tools
    String said =
        requireNonNullElse(details.errorMessage(), "no reason given")
            .replaceFirst("(?s)\\s*Encoded authorization.*", "")
            .replaceAll("\\s+", " ");
    String message = "Amazon refuses: " + PeerText.clean(said) + " (" + PeerText.clean(code) + ")";
    for (Known known : KNOWN) {
      if (Pattern.matches(known.code(), code)) {
        String whole = message + "; " + known.remedy();
        return known.mistake()
            ? new UserException(whole, failure)
            : new AmazonException(whole, failure);
      }
    }
    return new AmazonException(message, failure);
  }

  @Override
  public int status() {
    return Failure.STATUS;
  }
}
