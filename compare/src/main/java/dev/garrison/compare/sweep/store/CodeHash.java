package dev.garrison.compare.sweep.store;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.graph.Traverser;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.UserException;
import dev.garrison.core.bytecode.UserCode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLClassLoader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * Hashes a class with all that it refers to, of Garrison and of the user's plugins. Line numbers
 * are left out, so a new comment changes nothing. A user's class also counts with all that {@link
 * UserCode} finds. One thread.
 */
final class CodeHash {
  private record ClassFile(HashCode hash, Set<String> uses) {}

  /** Garrison's own classes stay the same while a JVM lives, and reading them takes a second. */
  private static final Map<String, ClassFile> BUNDLED = new ConcurrentHashMap<>();

  private final Map<String, Optional<ClassFile>> files = new HashMap<>();
  private final Map<String, String> hashes = new HashMap<>();
  private final Map<Class<?>, String> outside = new HashMap<>();
  private final UserCode userCode = new UserCode();

  String of(Class<?> root) {
    String own = of(root.getClassLoader(), root.getName());
    return UserCode.isOutside(root)
        ? outside.computeIfAbsent(root, first -> withLoadedFiles(root, own))
        : own;
  }

  /** Adds the files of the user's that no class refers to directly. */
  private String withLoadedFiles(Class<?> root, String own) {
    Set<String> covered =
        Sets.filter(
            reached(root.getClassLoader(), root.getName()), name -> files.get(name).isPresent());
    Hasher hasher = Hashing.sha256().newHasher().putUnencodedChars(own);
    Maps.filterKeys(
            userCode.files(root), file -> !covered.contains(file.replaceFirst("\\.class$", "")))
        .values()
        .forEach(hash -> hasher.putBytes(hash.asBytes()));
    return hasher.hash().toString();
  }

  /** They are found by name, and cannot be loaded in every JVM. */
  String ofVectorKernels() {
    return of(Vectors.class.getClassLoader(), Vectors.class.getPackageName() + ".VectorKernels");
  }

  private String of(ClassLoader loader, String root) {
    return hashes.computeIfAbsent(
        root,
        first ->
            Hashing.combineOrdered(
                    reached(loader, root).stream()
                        .flatMap(name -> files.get(name).stream())
                        .map(ClassFile::hash)
                        .toList())
                .toString());
  }

  /** Names with slashes. */
  SortedSet<String> reached(ClassLoader loader, String root) {
    return ImmutableSortedSet.copyOf(
        Traverser.<String>forGraph(name ->
                files
                    .computeIfAbsent(name, first -> read(loader, name))
                    .map(ClassFile::uses)
                    .orElse(Set.of()))
            .breadthFirst(root.replace('.', '/')));
  }

  private static Optional<ClassFile> read(ClassLoader loader, String name) {
    String file = name + ".class";
    boolean users =
        loader != CodeHash.class.getClassLoader()
            && loader instanceof URLClassLoader plugins
            && plugins.findResource(file) != null;
    if (users) {
      return Optional.of(parse(loader, file));
    }
    return name.startsWith("dev/garrison/")
        ? Optional.of(BUNDLED.computeIfAbsent(file, first -> parse(loader, file)))
        : Optional.empty();
  }

  private static ClassFile parse(ClassLoader loader, String file) {
    try (InputStream in = loader.getResourceAsStream(file)) {
      Set<String> uses = new HashSet<>();
      ClassWriter plain = new ClassWriter(0);
      Remapper collector =
          new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String other) {
              uses.add(other);
              return other;
            }
          };
      new ClassReader(in)
          .accept(
              new ClassRemapper(plain, collector),
              ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      return new ClassFile(Hashing.sha256().hashBytes(plain.toByteArray()), uses);
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
  }
}
