package dev.garrison.core;

import com.google.common.base.Throwables;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains why a user's class does not fit this Garrison or its libraries. */
final class LinkFailure {
  private static final Pattern RECEIVER = Pattern.compile("^Receiver class ([^ /]+)");

  private LinkFailure() {}

  /** One line with the class, the cause and the remedy. */
  static String message(String className, Throwable cause) {
    String reason = Reason.of(cause).lines().findFirst().orElse("").replaceFirst("\\.$", "");
    if (cause instanceof NoSuchMethodError) {
      reason = "there is no method " + reason;
    } else if (cause instanceof TypeNotPresentException missing) {
      reason = "there is no class " + missing.typeName();
    } else if (cause instanceof NoSuchFieldError) {
      reason = "there is no field " + reason;
    }
    return "plugin class %s cannot be loaded: %s; %s".formatted(className, reason, remedy(cause));
  }

  private static String remedy(Throwable cause) {
    if (cause instanceof UnsupportedClassVersionError) {
      return "compile it with --release " + Runtime.version().feature();
    }
    return String.valueOf(cause.getMessage()).contains("(wrong name: ")
        ? "give --plugins the folder that you gave to javac -d"
        : "recompile it against this Garrison (see docs/upgrading.md), or add its libraries to --plugins";
  }

  /**
   * The message for a failure in the middle of a run: the JVM links a call when it is first made.
   *
   * @return empty unless a class from {@code --plugins} failed to link
   */
  static Optional<String> behind(Throwable failure) {
    return Throwables.getCausalChain(failure).stream()
        .filter(LinkFailure::isMismatch)
        .flatMap(cause ->
            culprit(cause).filter(LinkFailure::isUsers).map(name -> message(name, cause)).stream())
        .findFirst();
  }

  private static boolean isUsers(String className) {
    return LinkFailure.class.getResource("/" + className.replace('.', '/') + ".class") == null;
  }

  /** A static initializer that throws gives a linkage error too, but is an ordinary bug. */
  private static boolean isMismatch(Throwable cause) {
    return cause instanceof IncompatibleClassChangeError
        || cause instanceof VerifyError
        || cause instanceof ClassFormatError
        || (cause instanceof NoClassDefFoundError
            && cause.getCause() instanceof ClassNotFoundException);
  }

  private static Optional<String> culprit(Throwable cause) {
    // A class that lacks a method is not on the stack
    Matcher receiver = RECEIVER.matcher(String.valueOf(cause.getMessage()));
    if (receiver.find()) {
      return Optional.of(receiver.group(1).replaceFirst("\\$\\$Lambda.*", ""));
    }
    return Arrays.stream(cause.getStackTrace())
        .filter(frame -> !"java.base".equals(frame.getModuleName()))
        .map(StackTraceElement::getClassName)
        .findFirst();
  }
}
