package dev.garrison.experiments.tensors;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.UserJson;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** What a run does with each tensor, by the file's metadata and the user's choices. Immutable. */
final class TensorRoles {
  static final String STATE = "garrison.state";
  static final String FROZEN = "garrison.frozen";
  static final String TIED = "garrison.tied";
  static final String LOCAL = "garrison.local";

  private static final int FORMAT = 4;
  private static final Pattern TORCH = Pattern.compile("running_(mean|var)$");
  private static final Pattern KERAS = Pattern.compile("moving_(mean|variance)(:\\d+)?$");

  enum Role {
    TRAINED,
    STATE,
    FROZEN,
    TIED,
    LOCAL
  }

  /** The arguments of {@link Tensors}. */
  record Choices(
      boolean kerasStatistics,
      boolean marks,
      Optional<String> train,
      Optional<String> frozen,
      Optional<String> local) {}

  private final TensorFiles files;
  private final Map<String, Role> roles = new TreeMap<>();
  private final Map<String, String> sources = new HashMap<>();

  /** Frozen by the file's marks, and by no argument. */
  private final Set<String> marked = new HashSet<>();

  TensorRoles(TensorFiles files, Choices choices) {
    this.files = files;
    int format = files.mark("garrison.format").map(UserJson::integer).orElse(1);
    if (format < 1 || format > FORMAT) {
      throw new UserException(
              "has format %d, and this Garrison reads up to %d".formatted(format, FORMAT))
          .withRemedy("upgrade Garrison");
    }
    findState(choices.kerasStatistics());
    if (choices.marks()) {
      files.mark(TIED).ifPresent(this::tie);
      listed(FROZEN).forEach(name -> roles.put(source(files.named(name).name()), Role.FROZEN));
    }
    choices.train().ifPresent(this::trainOnly);
    choices
        .frozen()
        .ifPresent(
            layers -> matching("frozen", layers).forEach(name -> roles.put(name, Role.FROZEN)));
    choices
        .local()
        .ifPresent(
            layers -> matching("local", layers).forEach(name -> roles.put(name, Role.LOCAL)));
    // No argument makes a local tensor travel. The file need not have its values.
    listed(LOCAL).forEach(name -> roles.put(source(name.text()), Role.LOCAL));
    sources.forEach(
        (alias, source) -> roles.put(alias, of(source) == Role.LOCAL ? Role.LOCAL : Role.TIED));
    if (choices.train().isEmpty()) {
      marked.addAll(names(Role.FROZEN));
      choices.frozen().ifPresent(layers -> marked.removeAll(matching("frozen", layers)));
    }
  }

  /** The same roles, with some frozen tensors as state. */
  TensorRoles(TensorRoles before, Set<String> unfrozen) {
    files = before.files;
    sources.putAll(before.sources);
    roles.putAll(before.roles);
    unfrozen.forEach(name -> roles.put(name, Role.STATE));
  }

  ImmutableSet<String> frozenByMarks() {
    return ImmutableSet.copyOf(marked);
  }

  /** Integers, and what the metadata list or else the frameworks' names for running statistics. */
  private void findState(boolean keras) {
    boolean byName = files.mark(STATE).isEmpty();
    files
        .tensors()
        .forEach((name, tensor) -> {
          boolean known = TORCH.matcher(name).find() || (keras && KERAS.matcher(name).find());
          roles.put(
              name, !tensor.type().isFloat() || (byName && known) ? Role.STATE : Role.TRAINED);
        });
    listed(STATE).forEach(name -> roles.put(files.named(name).name(), Role.STATE));
  }

  private ImmutableList<UserJson> listed(String key) {
    return files.mark(key).map(UserJson::items).orElse(ImmutableList.of());
  }

  private void tie(UserJson ties) {
    ImmutableMap<String, UserJson> members = ties.members();
    members.forEach((name, to) -> {
      StoredTensor source = files.named(to);
      StoredTensor alias = files.tensors().get(name);
      if (alias == null
          || members.containsKey(source.name())
          || alias.type() != source.type()
          || !alias.shape().equals(source.shape())) {
        throw to.expected("an untied tensor of the same shape and type");
      }
      sources.put(name, source.name());
    });
  }

  private void trainOnly(String layers) {
    Set<String> chosen = matching("train", layers);
    roles.replaceAll((name, role) -> {
      if (role == Role.STATE) {
        return role;
      }
      boolean trained = chosen.contains(name) && files.tensors().get(name).type().isFloat();
      if (trained && role == Role.FROZEN && TORCH.matcher(name).find()) {
        return Role.STATE;
      }
      return trained ? Role.TRAINED : Role.FROZEN;
    });
  }

  /** The tensors in these layers; for a tied one, its source. */
  private Set<String> matching(String argument, String layers) {
    Set<String> all = new HashSet<>();
    for (String layer : Splitter.on('+').trimResults().split(layers)) {
      String start =
          Splitter.on('*').splitToStream(layer).map(Pattern::quote).collect(joining(".*"));
      List<String> found =
          roles.keySet().stream()
              .filter(Pattern.compile(start + "([./].*)?").asMatchPredicate())
              .toList();
      if (found.isEmpty()) {
        throw new UserException(
                "%s: no tensor or layer is named \"%s\"".formatted(argument, Escape.excerpt(layer)))
            .withRemedy(
                "give names like \"%s\", joined by +, with * for any text"
                    .formatted(Escape.excerpt(Iterables.getLast(roles.keySet(), "fc"))));
      }
      found.forEach(name -> all.add(source(name)));
    }
    return all;
  }

  Role of(String name) {
    return roles.get(name);
  }

  /** Sorted. */
  List<String> names(Role role) {
    return roles.keySet().stream().filter(name -> of(name) == role).toList();
  }

  /** The name itself, unless that tensor is tied to another. */
  String source(String name) {
    return sources.getOrDefault(name, name);
  }
}
