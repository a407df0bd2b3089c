package dev.garrison.experiments.shards;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;

/**
 * A verified shard on this host.
 *
 * @param stamp what {@link #stampOf} gave before it was verified
 * @param repair checks the decoded copy, and decodes it again if it is damaged or gone
 */
record LocalShard(Path source, String stamp, RowFile rows, Runnable repair) {
  /** Changes with every write, also if the time of modification is then set back. */
  static String stampOf(Path file) {
    try {
      return new TreeMap<>(Files.readAttributes(file, "unix:size,ino,ctime,lastModifiedTime"))
          .toString();
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  static String sha256(Path file) {
    try {
      return MoreFiles.asByteSource(file).hash(Hashing.sha256()).toString();
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  static void checkStamp(Path file, String stamp) {
    if (!stampOf(file).equals(stamp)) {
      throw refusal(file, "has changed while it was in use; start again once nothing writes to it");
    }
  }

  void checkUnchanged() {
    checkStamp(source, stamp);
  }

  private static UserException unreadable(Path file, IOException e) {
    return refusal(file, "cannot be read: " + Reason.of(e)).because(e);
  }

  /** On a cluster, the server puts the node's address before this message. */
  static UserException refusal(Path file, String problem) {
    return new UserException(Escape.oneLine("shard " + file.toAbsolutePath() + ": " + problem));
  }
}
