package dev.garrison.cluster.wire;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.wire.proto.FileList;
import dev.garrison.cluster.wire.proto.ListedFile;
import dev.garrison.data.folders.PartFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Describes a file or folder by names, sizes and hashes, alike at the server and at its nodes. */
public final class FileLists {
  /** The limits in words. */
  public static final String LIMITS = "1 GiB and 500 files";

  private static final long MOST_BYTES = 1L << 30;
  private static final int MOST_FILES = 500;

  /** Two lists and the rest of a run must fit into one frame. */
  private static final int MOST_LIST_BYTES = 96 << 10;

  private FileLists() {}

  /** Lists the files that a table's reader would read; empty if they exceed the limits. */
  public static Optional<FileList> of(Path place) throws IOException {
    FileList.Builder list = FileList.newBuilder();
    for (Path file : Files.isDirectory(place) ? PartFiles.of(place) : List.of(place)) {
      if (!Files.isRegularFile(file)) {
        throw new FileSystemException(file.toString(), null, "not a file");
      }
      list.addFilesBuilder().setName(place.relativize(file).toString()).setSize(Files.size(file));
    }
    if (!isWithinLimits(list.build())) {
      return Optional.empty();
    }
    for (ListedFile.Builder file : list.getFilesBuilderList()) {
      file.setSha256(
          ByteString.copyFrom(
              MoreFiles.asByteSource(place.resolve(file.getName()))
                  .hash(Hashing.sha256())
                  .asBytes()));
    }
    return Optional.of(list.build()).filter(FileLists::isWithinLimits);
  }

  /** Whether so much is sent to a node. */
  public static boolean isWithinLimits(FileList list) {
    return list.getFilesCount() <= MOST_FILES
        && list.getSerializedSize() <= MOST_LIST_BYTES
        && list.getFilesList().stream()
            .allMatch(file -> file.getSize() >= 0 && file.getSize() <= MOST_BYTES)
        && bytes(list) <= MOST_BYTES;
  }

  /** The size of all files together. */
  public static long bytes(FileList list) {
    return list.getFilesList().stream().mapToLong(ListedFile::getSize).sum();
  }
}
