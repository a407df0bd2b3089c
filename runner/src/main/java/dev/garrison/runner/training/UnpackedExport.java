package dev.garrison.runner.training;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.FileDigests;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.experiments.ProbabilityNote;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.runner.stored.FallbackFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A temporary copy of an export from a jar, since TensorFlow reads only ordinary files. */
final class UnpackedExport implements AutoCloseable {
  private static final String GRAPH = "saved_model.pb";
  private static final ImmutableList<String> FILES =
      Stream.concat(
              Stream.of(
                  GRAPH,
                  Schema.FILE_NAME,
                  FileDigests.FILE,
                  SiteData.MAPPING,
                  FileDigests.EXPORTED_WEIGHTS,
                  "variables/variables.data-00000-of-00001"),
              Stream.of(ProbabilityNote.values()).map(ProbabilityNote::fileName))
          .collect(ImmutableList.toImmutableList());

  /** The files of an export. Class loaders cannot list a folder, so they are asked for by name. */
  @FunctionalInterface
  interface Source {
    /** Opens a file; returns null if there is none. */
    InputStream open(String file) throws IOException;
  }

  private final Path dir;

  private UnpackedExport() throws IOException {
    dir = Files.createTempDirectory("garrison-model-");
  }

  /**
   * Loads a model. The copy is deleted at once, unless the model reads a site's mapping from it
   * later.
   */
  static TrainedModel load(String name, Source source, boolean trusted) {
    try {
      return new UnpackedExport().read(name, source, trusted);
    } catch (IOException e) {
      throw new UserException(name + ": cannot be unpacked: " + Reason.withFile(e), e);
    }
  }

  private TrainedModel read(String name, Source source, boolean trusted) throws IOException {
    Optional<UnpackedExport> kept = Optional.empty();
    try {
      copy(source);
      if (!Files.exists(dir.resolve(GRAPH))) {
        throw new UserException(
            "%s: has no %s; pack and name a folder that TrainedModel.save or --export-dir made for one model"
                .formatted(name, GRAPH));
      }
      Optional<UnpackedExport> needed =
          Files.exists(dir.resolve(SiteData.MAPPING)) ? Optional.of(this) : Optional.empty();
      TrainedModel loaded = ModelFiles.loadWhole(dir, trusted, needed);
      kept = needed;
      return loaded;
    } catch (UserException e) {
      throw new UserException(e.getMessage().replace(dir.toString(), name), e);
    } finally {
      if (kept.isEmpty()) {
        close();
      }
    }
  }

  private void copy(Source source) throws IOException {
    List<String> ofFallback = Lists.transform(FILES, file -> FallbackFile.FOLDER + "/" + file);
    for (String file : Iterables.concat(FILES, ofFallback, List.of(FallbackFile.PATH))) {
      try (InputStream contents = source.open(file)) {
        if (contents != null) {
          Files.createDirectories(dir.resolve(file).getParent());
          Files.copy(contents, dir.resolve(file));
        }
      }
    }
  }

  @Override
  public void close() {
    UncheckedIo.run(() -> Durable.discard(dir));
  }
}
