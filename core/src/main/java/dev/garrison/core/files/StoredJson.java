package dev.garrison.core.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads and writes a kind of file that holds one record, as {@link Json} maps it, behind the
 * version of its format. A file that is unreadable, damaged or of a later format is refused with a
 * {@link UserException} that names it. Immutable.
 *
 * @param type may have a component {@code format}, which then is the version that is written
 * @param format null if another file of the folder has the version
 * @param remedy tells the owner of a damaged file what to do
 * @param <T> the record
 */
public record StoredJson<T extends Record>(
    Class<T> type, StoredFormat format, Json layout, String remedy) {
  /** The version alone, which is checked first, since a later format may have other keys. */
  private record Mark(Optional<JsonElement> format) {}

  /** Reads a file that must exist. */
  public T read(Path file) {
    return find(file).orElseThrow(() -> new UserException(file + ": is missing; " + remedy));
  }

  /** Reads a file; empty if there is none. */
  public Optional<T> find(Path file) {
    return find(file, file);
  }

  /** Reads a folder's file. Messages omit the folder, since they may stand in a shared report. */
  public Optional<T> find(Path folder, String name) {
    return find(folder.resolve(name), Path.of(name));
  }

  private Optional<T> find(Path file, Path shown) {
    try {
      return Optional.of(parse(shown, new String(Files.readAllBytes(file), UTF_8)));
    } catch (NoSuchFileException none) {
      return Optional.empty();
    } catch (IOException e) {
      if (Files.isRegularFile(file.toAbsolutePath().getParent())) {
        return Optional.empty();
      }
      throw UserException.unreadable(shown, e);
    }
  }

  /** Parses the text of a file. */
  public T parse(Path file, String text) {
    try {
      return checked(file, text);
    } catch (JsonParseException e) {
      throw damaged(file, e.getMessage()).because(e);
    }
  }

  /** Parses the text of a file; empty if it is damaged. A later format is still refused. */
  public Optional<T> parseIntact(Path file, String text) {
    try {
      return Optional.of(checked(file, text));
    } catch (JsonParseException damaged) {
      return Optional.empty();
    }
  }

  private T checked(Path file, String text) {
    if (format != null) {
      Optional<JsonElement> version = Json.parse(text, Mark.class).format();
      if (version.isPresent()) {
        format.check(file, version.get().toString());
      } else if (format.wasAlwaysMarked()) {
        throw new JsonParseException("the key \"format\" is missing");
      }
    }
    return Json.parse(text, type);
  }

  /** Returns the refusal of a file, with a clause on what is wrong with it. */
  public UserException damaged(Path file, String problem) {
    return new UserException("%s: is damaged (%s); %s".formatted(file, problem, remedy));
  }

  /** Returns the text of a record's file. */
  public String text(T record) {
    JsonObject json = format == null ? new JsonObject() : format.newObject();
    json.asMap().putAll(layout.tree(record).getAsJsonObject().asMap());
    return layout.text(json) + "\n";
  }

  /** Replaces a file whole or not at all. */
  public void write(Path file, T record) throws IOException {
    Durable.write(file, text(record));
  }
}
