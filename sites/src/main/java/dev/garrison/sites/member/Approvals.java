package dev.garrison.sites.member;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.MoreFiles;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.text.Escape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The tasks that wait for a member, and those that it has approved. Each is a text file, which
 * approval renames. So the site and the approving command need no other link.
 */
public final class Approvals {
  private static final String PENDING = ".pending";
  private static final String APPROVED = ".approved";
  private static final String SCHEMA = ".schema.json";

  private final PrivateFolder home;
  private final PrivateFolder folder;

  /**
   * Opens the tasks of a Java or Python site.
   *
   * @throws UserException if the folder is no home
   */
  public Approvals(Path home) {
    this.home = HomeFiles.existing(home);
    folder = new PrivateFolder(this.home.path().resolve("tasks"));
  }

  /** The descriptions of the waiting tasks, by identifier. A site has at most one. */
  public ImmutableMap<String, String> pending() throws IOException {
    ImmutableMap.Builder<String, String> tasks = ImmutableMap.builder();
    if (Files.isDirectory(folder.path())) {
      for (Path file : MoreFiles.listFiles(folder.path())) {
        String name = file.getFileName().toString();
        if (name.endsWith(PENDING)) {
          folder
              .readText(name)
              .ifPresent(text -> tasks.put(MoreFiles.getNameWithoutExtension(file), text));
        }
      }
    }
    return tasks.buildOrThrow();
  }

  /**
   * Approves a task. Its whole identifier is needed, so that a server cannot swap in another task
   * while the member reads.
   *
   * @throws UserException if that task is neither waiting nor approved
   */
  public void approve(String id) throws IOException {
    if (pending().containsKey(id)) {
      try (SiteLog log = new SiteLog(home)) {
        log.event(SiteLog.Event.APPROVED, "task " + id);
      }
      Durable.move(file(id, PENDING), file(id, APPROVED));
    } else if (!id.matches("[0-9a-f]{32}") || !isApproved(id)) {
      throw new UserException(
          "no task \"%s\" is waiting; leave the identifier out to read the one that is"
              .formatted(Escape.excerpt(id)));
    }
  }

  /** Keeps the approval that a task was given while its schema had an earlier format number. */
  void carryOver(OfferedTask offer) throws IOException {
    int length = (int) offer.task().getSchemaLength();
    String schema = offer.files().substring(0, length).toStringUtf8();
    ByteString graph = offer.files().substring(length);
    String id = offer.id();
    for (int format = 1; format < StoredFormat.SCHEMA.current() && !isApproved(id); format++) {
      ByteString files = ByteString.copyFromUtf8(StoredFormat.marked(schema, format)).concat(graph);
      String earlier = new OfferedTask(offer.task(), files, offer.recipe(), offer.update()).id();
      if (isApproved(earlier)) {
        Durable.move(file(earlier, APPROVED), file(id, APPROVED));
        remove(earlier);
      }
    }
  }

  boolean isApproved(String id) {
    return Files.exists(file(id, APPROVED));
  }

  /** Makes a task the waiting one; returns what the member is to read. */
  String submit(String id, String description, String schema) throws IOException {
    folder.create();
    for (String earlier : pending().keySet()) {
      if (!earlier.equals(id)) {
        remove(earlier);
      }
    }
    String text = description + "its whole schema: " + file(id, SCHEMA) + "\n";
    folder.writeText(id + SCHEMA, schema);
    folder.writeText(id + PENDING, text);
    return text;
  }

  /** Forgets a task, so that the same one needs approval again. */
  void remove(String id) throws IOException {
    for (String ending : List.of(PENDING, APPROVED, SCHEMA)) {
      Durable.delete(file(id, ending));
    }
  }

  private Path file(String id, String ending) {
    return folder.path().resolve(id + ending);
  }
}
