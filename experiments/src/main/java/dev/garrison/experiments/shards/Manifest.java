package dev.garrison.experiments.shards;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.UserJson;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/**
 * The shards of a data set, with their one schema. Its parts are the folders that it was merged
 * from, usually one for each host. Immutable.
 */
public final class Manifest {
  /** The keys of its file. */
  public static final ImmutableList<String> KEYS =
      ImmutableList.of(StoredFormat.KEY, "schema", "reading", "folders", "left-out", "shards");

  private static final int LAST_EARLY_FORMAT = 2;

  private final Schema schema;
  private final SchemaAnnotations annotations;
  private final String reading;
  private final List<String> folders;
  private final List<Shard> shards;
  private final List<String> leftOut;

  /** Whether it has the format of a release that recorded no guessed encoding. */
  private final boolean early;

  /** Takes the schema as text, and the arguments that say how the files are written. */
  Manifest(
      String source,
      String schema,
      String reading,
      List<String> folders,
      List<Shard> shards,
      List<String> leftOut,
      boolean early) {
    this.early = early;
    this.schema = Schema.parse(schema, source);
    annotations = SchemaAnnotations.parse(schema, source);
    this.reading = reading;
    this.folders = List.copyOf(folders);
    this.shards = List.copyOf(shards);
    this.leftOut = List.copyOf(leftOut);
    if (shards.isEmpty() || shards.stream().map(Shard::part).distinct().count() < folders.size()) {
      throw new UserException(source + ": has a folder without examples; name one that has shards");
    } else if (shards.stream().mapToLong(Shard::rows).sum() > Integer.MAX_VALUE) {
      Shard largest = Collections.max(shards, Comparator.comparingInt(Shard::rows));
      throw new UserException(
          "%s: has more than the limit of %d rows, of which %s claims %d; leave shards out"
              .formatted(source, Integer.MAX_VALUE, name(largest), largest.rows()));
    }
    Set<String> listed = new HashSet<>();
    for (Shard shard : shards) {
      if (!listed.add(shard.part() + "/" + shard.name())) {
        throw new UserException(
            "%s: lists the shard %s twice; keep one of the two entries"
                .formatted(source, Escape.oneLine(shard.name())));
      }
    }
  }

  /** Reads a manifest's file. */
  public static Manifest read(Path file) {
    if (Files.isDirectory(file)) {
      throw new UserException(
          file
              + ": is a folder; name the manifest that garrison data --write-manifest makes of it");
    }
    return of(file, UserJson.read(file));
  }

  static Manifest of(Path file, UserJson json) {
    StoredFormat.MANIFEST.check(file, json.get(StoredFormat.KEY).word());
    int format = Integer.parseInt(json.get(StoredFormat.KEY).word());
    json.allowOnly(KEYS.toArray(String[]::new));
    String schema = json.get("schema").tree().toString();
    int classes = Schema.parse(schema, file.toString()).shape().classes();
    List<String> folders = json.get("folders").items().stream().map(UserJson::text).toList();
    return new Manifest(
        file.toString(),
        schema,
        json.get("reading").text(),
        folders,
        json.get("shards").items().stream()
            .map(shard -> Shard.read(shard, folders.size(), classes))
            .toList(),
        json.find("left-out").stream()
            .flatMap(list -> list.items().stream())
            .map(UserJson::text)
            .toList(),
        format <= LAST_EARLY_FORMAT);
  }

  /** Joins at least one manifest, keeping their parts in order. It reads no shard. */
  public static Manifest merge(List<Path> files) {
    Map<Path, Manifest> parts = Maps.toMap(files, Manifest::read);
    Multiset<String> decodings =
        HashMultiset.create(parts.values().stream().map(Manifest::decoding).toList());
    Path usual =
        Collections.max(
            files, Comparator.comparingInt(file -> decodings.count(parts.get(file).decoding())));
    Manifest first = parts.get(usual);
    List<String> leftOut = new ArrayList<>();
    List<String> folders = new ArrayList<>();
    List<Shard> shards = new ArrayList<>();
    Map<String, Path> owners = new HashMap<>();
    for (Path file : files) {
      Manifest one = parts.get(file);
      if (!one.decoding().equals(first.decoding())) {
        throw new UserException(
            "%s: has another schema or other arguments than %s; make one schema with --write-schema, and write every part with the same schema:FILE"
                .formatted(file, usual));
      }
      for (Shard shard : one.shards) {
        if (owners.containsKey(shard.contents())) {
          throw new UserException(
              "%s: its shard %s is also in %s; keep one of the two"
                  .formatted(file, Escape.oneLine(shard.name()), owners.get(shard.contents())));
        }
        shards.add(shard.inPart(folders.size() + shard.part()));
      }
      one.shards.forEach(shard -> owners.put(shard.contents(), file));
      folders.addAll(one.folders);
      leftOut.addAll(one.leftOut);
      if (one.folders.size() > 1) {
        LogManager.getLogger()
            .warn(
                "{}: lists {} folders, and so takes the places of as many hosts; if one host wrote it, write it again",
                file,
                one.folders.size());
      }
    }
    boolean early = parts.values().stream().anyMatch(part -> part.early);
    return new Manifest(
        "--merge", first.schemaJson(), first.reading, folders, shards, leftOut, early);
  }

  /** The same shards under the schema in a file, as if they had been listed with it. */
  public Manifest under(Path file) {
    Schema other = Schema.read(file);
    return new Manifest(
        file.toString(),
        SchemaAnnotations.read(file).withConstantWords(Set.of()).toJson(other),
        reading,
        folders,
        shards.stream().map(new Reencoding(schema, other, file)::apply).toList(),
        leftOut,
        early);
  }

  /**
   * Gives each worker the numbers of its shards. Workers take the parts in turn, as they take a
   * cluster's nodes, and a part deals its shards out to its workers. Where files were left out, as
   * many workers may repeat a shard of their part, so that the number of workers can stay. Stored
   * runs depend on this.
   *
   * @throws UserException if a worker would get none
   */
  public int[][] assign(int workers) {
    int groups = Math.min(workers, folders.size());
    List<IntStream.Builder> own = Stream.generate(IntStream::builder).limit(workers).toList();
    int[] next = IntStream.range(0, groups).toArray();
    for (int k = 0; k < shards.size(); k++) {
      int group = shards.get(k).part() % groups;
      own.get(next[group]).add(k);
      next[group] = next[group] + groups < workers ? next[group] + groups : group;
    }
    int[][] assigned = own.stream().map(some -> some.build().toArray()).toArray(int[][]::new);
    int spare = leftOut.size();
    for (int worker = 0; worker < workers; worker++) {
      if (assigned[worker].length == 0 && spare-- > 0) {
        int group = worker % groups;
        assigned[worker] = assigned[worker - next[group] + group];
      } else if (assigned[worker].length == 0) {
        throw UserException.option(
            "nb-workers",
            workers,
            "no shard is left for worker %d; take at most %d workers, or divide the data into more files"
                .formatted(worker, worker));
      }
    }
    return assigned;
  }

  /** The text of its file, a line per shard. */
  public String toJson() {
    return "{\n  \"format\": %s,\n  \"schema\": %s,\n  \"reading\": %s,\n  \"folders\": %s,%s\n  \"shards\": [\n    %s\n  ]\n}\n"
        .formatted(
            early ? LAST_EARLY_FORMAT : StoredFormat.MANIFEST.current(),
            schemaJson().indent(2).strip(),
            Json.SPACED.text(reading),
            Json.SPACED.text(folders),
            leftOut.isEmpty() ? "" : "\n  \"left-out\": " + Json.SPACED.text(leftOut) + ",",
            shards.stream().map(Json.SPACED::text).collect(Collectors.joining(",\n    ")));
  }

  /** Refuses a manifest that is beyond the limits of its reader, and otherwise returns its text. */
  public String checkedJson(Path file) {
    String text = toJson();
    try {
      return of(file, UserJson.parse(file.toString(), text)).toJson();
    } catch (UserException e) {
      throw e.withRemedy("combine the shards into fewer files");
    }
  }

  /** The text of its schema's own file. It names no sources, since a shard is one source. */
  public String schemaJson() {
    return annotations.withSourceColumn(Optional.empty()).toJson(schema);
  }

  /** How the shards' rows become examples. */
  public Schema schema() {
    return schema;
  }

  /** The number of all examples. */
  public int rows() {
    return shards.stream().mapToInt(Shard::rows).sum();
  }

  /** The number of shards. */
  public int size() {
    return shards.size();
  }

  /** What is stored with the schema. */
  public SchemaAnnotations annotations() {
    return annotations;
  }

  List<Shard> shards() {
    return shards;
  }

  /** The files whose labels did not fit the schema. */
  List<String> leftOut() {
    return leftOut;
  }

  /** A shard's name for messages. */
  String name(Shard shard) {
    return Escape.oneLine(Ascii.truncate(shard.name(), 200, "..."))
        + (folders.size() > 1 ? " of part " + shard.part() : "");
  }

  Path folder(Shard shard) {
    return UserPath.parse(folders.get(shard.part()));
  }

  ShardFormat format() {
    return early && schema.inputs() instanceof TableInputs
        ? new TableShards(schema, annotations, reading, true)
        : ShardFormat.of(schema, annotations, reading);
  }

  /** All that decides what a file's rows become. */
  String decoding() {
    return StoredFormat.marked(schemaJson(), 1) + reading;
  }

  /** A hash of the examples and of their order, wherever the files lie. */
  String digest() {
    Hasher hasher = Hashing.sha256().newHasher().putString(schema.digest() + reading, UTF_8);
    shards.forEach(shard ->
        hasher.putInt(shard.part()).putInt(shard.rows()).putString(shard.contents(), UTF_8));
    return hasher.hash().toString();
  }
}
