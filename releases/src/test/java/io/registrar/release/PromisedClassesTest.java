package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.jdbc.JdbcStorageProvider;
import io.registrar.leveldb.LevelDbStorageProvider;
import io.registrar.log.ReplicatedLog;
import io.registrar.tck.StorageTck;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.zookeeper.ZooKeeperStorageProvider;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What was compiled against an earlier release, or was written against it, still fits. {@code
 * /RELEASE/api} holds that release's classes that are promised, and no others.
 */
class PromisedClassesTest {
  @TempDir private Path directory;

  static Stream<Arguments> artifacts() {
    return Stream.of(
        Arguments.of("first", "registrar-api", List.of(Registrar.class)),
        // The kit brings tck-fault with it.
        Arguments.of("first", "tck", List.of(StorageTck.class, ChildJvm.class)),
        Arguments.of("first", "backend-replicated-log", List.of(ReplicatedLog.class)),
        Arguments.of("first", "backend-leveldb", List.of(LevelDbStorageProvider.class)),
        Arguments.of("first", "backend-zookeeper", List.of(ZooKeeperStorageProvider.class)),
        Arguments.of("first", "backend-jdbc", List.of(JdbcStorageProvider.class)),
        Arguments.of("second", "registrar-api", List.of(Registrar.class)),
        Arguments.of("second", "tck", List.of(StorageTck.class, ChildJvm.class)),
        Arguments.of("second", "backend-replicated-log", List.of(ReplicatedLog.class)),
        Arguments.of("third", "registrar-api", List.of(Registrar.class)),
        Arguments.of("third", "tck", List.of(StorageTck.class, ChildJvm.class)),
        Arguments.of("third", "backend-replicated-log", List.of(ReplicatedLog.class)),
        Arguments.of("fourth", "registrar-api", List.of(Registrar.class)),
        Arguments.of("fourth", "tck", List.of(StorageTck.class, ChildJvm.class)),
        Arguments.of("fourth", "backend-replicated-log", List.of(ReplicatedLog.class)),
        Arguments.of("fifth", "registrar-api", List.of(Registrar.class)),
        Arguments.of("fifth", "tck", List.of(StorageTck.class, ChildJvm.class)),
        Arguments.of("fifth", "backend-replicated-log", List.of(ReplicatedLog.class)));
  }

  @ParameterizedTest(name = "{1} of the {0} release")
  @MethodSource("artifacts")
  void nothingIsMissingOrChanged(String release, String artifact, List<Class<?>> oneOfEachJar)
      throws Exception {
    List<JApiCmpArchive> today = new ArrayList<>();
    for (Class<?> one : oneOfEachJar) {
      today.add(new JApiCmpArchive(today(one).toFile(), "today"));
    }
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
    List<JApiClass> classes =
        new JarArchiveComparator(options)
            .compare(
                List.of(new JApiCmpArchive(released(release, artifact).toFile(), release)), today);
    List<JApiClass> promised =
        classes.stream().filter(one -> one.getOldClass().isPresent()).toList();
    assertThat(promised).isNotEmpty();
    assertThat(promised.stream().flatMap(PromisedClassesTest::breaks)).isEmpty();
  }

  private static Stream<String> breaks(JApiClass one) {
    List<String> found = new ArrayList<>();
    String name = one.getFullyQualifiedName();
    add(found, name, one);
    one.getConstructors().forEach(it -> add(found, name + "." + it.getName() + "()", it));
    one.getMethods().forEach(it -> add(found, name + "." + it.getName() + "()", it));
    one.getFields().forEach(it -> add(found, name + "." + it.getName(), it));
    return found.stream();
  }

  private static void add(List<String> found, String name, JApiCompatibility part) {
    if (!part.isBinaryCompatible() || !part.isSourceCompatible()) {
      found.add(name + ": " + part.getCompatibilityChanges());
    }
  }

  private Path released(String release, String artifact) throws IOException {
    Path jar = directory.resolve(artifact + "-released.jar");
    String name = "/" + release + "/api/" + artifact + ".jar";
    try (InputStream stored = PromisedClassesTest.class.getResourceAsStream(name)) {
      Files.copy(Objects.requireNonNull(stored, name), jar);
    }
    return jar;
  }

  /** The artifact that a class is in; before it is packed, a jar is made of its directory. */
  private Path today(Class<?> oneOfIt) throws IOException, URISyntaxException {
    Path place = Path.of(oneOfIt.getProtectionDomain().getCodeSource().getLocation().toURI());
    if (Files.isRegularFile(place)) {
      return place;
    }
    Path jar = directory.resolve(oneOfIt.getSimpleName() + ".jar");
    try (OutputStream file = Files.newOutputStream(jar);
        ZipOutputStream archive = new ZipOutputStream(file);
        Stream<Path> files = Files.walk(place)) {
      for (Path path : files.filter(it -> it.toString().endsWith(".class")).toList()) {
        archive.putNextEntry(new ZipEntry(place.relativize(path).toString()));
        Files.copy(path, archive);
      }
    }
    return jar;
  }
}
