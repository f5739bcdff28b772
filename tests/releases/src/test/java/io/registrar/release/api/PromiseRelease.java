package io.registrar.release.api;

import io.registrar.fixture.api.LabelledType;
import io.registrar.fixture.api.Listing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Adds the release on the class path to the listing: {@code PromiseRelease LISTING
 * JAR_OR_MODULE...}. It promises all public types of the jars, the types of the modules' folders
 * whose label says so, the types listed already, and whatever their signatures name. {@code
 * tests/releases/add-release} runs it.
 */
final class PromiseRelease {
  private static final Pattern OWN_TYPE =
      Pattern.compile("io\\.registrar(\\.[a-z]+)*\\.[A-Z][\\w$]*");

  private PromiseRelease() {}

  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    Path file = Path.of(arguments[0]);
    Listing listing = new Listing(Files.readAllLines(file));
    List<String> breaks = listing.breaksIn(PromiseRelease.class.getClassLoader());
    if (!breaks.isEmpty()) {
      breaks.forEach(System.err::println);
      System.err.println("nothing was added: the release breaks these promises of " + file);
      System.exit(1);
    }
    int before = listing.lines().size();
    Set<String> names = new TreeSet<>(listing.types());
    for (String source : List.of(arguments).subList(1, arguments.length)) {
      names.addAll(source.endsWith(".jar") ? typesOf(source) : labelledIn(Path.of(source)));
    }
    do {
      listing = listing.with(load(names));
    } while (names.addAll(namedIn(listing)));
    Files.write(file, listing.lines());
    System.out.println(listing.lines().size() - before + " signatures added to " + file);
  }

  private static List<String> labelledIn(Path module) throws IOException {
    return LabelledType.in(module).stream()
        .filter(LabelledType::isPromised)
        .map(LabelledType::name)
        .toList();
  }

  private static List<String> typesOf(String jar) throws IOException {
    try (JarFile archive = new JarFile(jar)) {
      return archive.stream()
          .map(JarEntry::getName)
          .filter(name -> name.endsWith(".class"))
          .map(name -> name.replaceFirst("\\.class$", "").replace('/', '.'))
          .toList();
    }
  }

  /** The named types, and the types that are declared in them. */
  private static List<Class<?>> load(Set<String> names) throws ClassNotFoundException {
    List<Class<?>> types = new ArrayList<>();
    for (String name : names) {
      Class<?> type = Class.forName(name, false, PromiseRelease.class.getClassLoader());
      types.add(type);
      types.addAll(List.of(type.getDeclaredClasses()));
    }
    return types;
  }

  private static List<String> namedIn(Listing listing) {
    return OWN_TYPE
        .matcher(String.join("\n", listing.lines()))
        .results()
        .map(MatchResult::group)
        .toList();
  }
}
