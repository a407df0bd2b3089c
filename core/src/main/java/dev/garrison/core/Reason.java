package dev.garrison.core;

import com.google.common.base.CaseFormat;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;

/** Why something failed, in words for people: Java says much of it in the names of classes. */
public final class Reason {
  private Reason() {}

  /** The reason alone, for messages that name the file. */
  public static String of(Throwable failure) {
    return ExhaustedMemory.behind(failure)
        .or(() -> NativeLibrary.behind(failure))
        .orElseGet(() -> words(failure));
  }

  private static String words(Throwable failure) {
    Throwable cause = failure.getCause();
    String message = failure.getMessage();
    if (failure instanceof ConnectException && message == null) {
      // So says Java's HTTP client, also of a host that does not exist
      return "cannot be reached";
    }
    if (cause != null && (message == null || message.equals(cause.toString()))) {
      return words(cause);
    }
    return switch (failure) {
      case NoSuchFileException _ -> "no such file or folder";
      // The file, and in parentheses the reason
      case FileNotFoundException _ when message != null ->
          message.replaceFirst("^.* \\((.*)\\)$", "$1");
      case AccessDeniedException _ -> "permission denied";
      case FileAlreadyExistsException _ -> "is there already";
      case NotDirectoryException _ -> "not a folder";
      case DirectoryNotEmptyException _ -> "a folder that is not empty";
      case FileSystemException other when other.getReason() != null -> other.getReason();
      case CharacterCodingException _ -> "not text in UTF-8";
      case EOFException _ -> "ends too early";
      case NoClassDefFoundError _, ClassNotFoundException _ ->
          "there is no class " + String.valueOf(message).replace('/', '.');
      case UnknownHostException _ -> "unknown host " + message;
      default -> message == null || message.isBlank() ? name(failure) : message;
    };
  }

  /** The reason, behind the file that it is about where the failure knows one. */
  public static String withFile(IOException failure) {
    return failure instanceof FileSystemException known && known.getFile() != null
        ? known.getFile() + ": " + of(failure)
        : of(failure);
  }

  /** Its own message if it has one, else that of its cause, with the file. */
  public static String withFile(UncheckedIOException failure) {
    IOException cause = failure.getCause();
    return cause.toString().equals(failure.getMessage()) ? withFile(cause) : failure.getMessage();
  }

  /** The same failure at a file: a full disk, for example, does not say what is being written. */
  public static IOException at(Path file, IOException failure) {
    FileSystemException named = new FileSystemException(file.toString(), null, of(failure));
    named.initCause(failure);
    return named;
  }

  /** {@code ClosedChannelException} as "closed channel": better than nothing, and than a class. */
  private static String name(Throwable failure) {
    String type = failure.getClass().getSimpleName().replaceFirst("(Exception|Error)$", "");
    return CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_HYPHEN, type).replace('-', ' ');
  }
}
