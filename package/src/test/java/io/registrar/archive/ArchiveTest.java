package io.registrar.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is in the archive, and what its scripts start; java is one that says what it was given. */
class ArchiveTest {
  private static final Duration MADE_WITHIN = Duration.ofMinutes(1);

  /** A link to another page, to a heading, or to both. */
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]*)(?:#([^)]+))?\\)");

  @TempDir private static Path unpacked;
  private static Path root;

  @TempDir private Path directory;
  private Map<String, String> environment;

  @BeforeAll
  static void unpack() throws Exception {
    root = ProcessResult.unpack(Files.createDirectory(unpacked.resolve("with a space")));
  }

  @BeforeEach
  void java() throws IOException {
    Path tools = directory.resolve("tools");
    ProcessResult.script(tools.resolve("java"), "printf '%s\\n' \"$@\"");
    environment = Map.of("PATH", tools + ":/usr/bin:/bin");
  }

  private static Set<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return new TreeSet<>(files.map(file -> file.getFileName().toString()).toList());
    }
  }

  @Test
  void theJarsAreThoseThatTheProgramsName() throws IOException {
    Path app = root.resolve("app");
    Set<String> named = new TreeSet<>();
    List<String> programs = new ArrayList<>(names(app));
    programs.remove("lib");
    assertThat(programs).hasSize(3);
    for (String program : programs) {
      try (JarFile jar = new JarFile(app.resolve(program).toFile())) {
        String path = jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
        named.addAll(List.of(path.split(" ")));
      }
    }
    assertThat(names(app.resolve("lib")).stream().map("lib/"::concat))
        .containsExactlyInAnyOrderElementsOf(named);
  }

  /** Whoever follows it has the archive alone. */
  @ParameterizedTest
  @ValueSource(strings = {"runbook", "planned-changes", "disasters", "upgrading"})
  void runbookLinksResolveInTheArchive(String name) throws IOException {
    Path runbook = root.resolve("docs/" + name + ".md");
    List<MatchResult> links = LINK.matcher(Files.readString(runbook)).results().toList();
    assertThat(links).isNotEmpty();
    for (MatchResult link : links) {
      Path page = link.group(1).isEmpty() ? runbook : runbook.resolveSibling(link.group(1));
      assertThat(page).isRegularFile();
      if (link.group(2) != null) {
        assertThat(headings(page)).as("headings of " + page).contains(link.group(2));
      }
    }
  }

  /** The headings of a page, as links name them. */
  private static List<String> headings(Path page) throws IOException {
    return Files.readAllLines(page).stream()
        .filter(line -> line.matches("##+ .*"))
        .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^a-z0-9 _-]", "").replace(' ', '-'))
        .toList();
  }

  @Test
  void aProgramStartsThroughALinkFromAnywhere() throws Exception {
    Path link =
        Files.createSymbolicLink(directory.resolve("master"), root.resolve("bin/reference-master"));
    ProcessResult ran = ProcessResult.of(environment, link.toString(), "--work_dir=a b", "");
    assertThat(ran.status()).as(ran.err()).isZero();
    List<String> given = ran.lines();
    int main = given.indexOf("io.registrar.example.master.Main");
    assertThat(given.subList(main + 1, given.size())).containsExactly("--work_dir=a b", "");
    String[] classPath = given.get(main - 1).split(":");
    assertThat(Path.of(classPath[0])).isRegularFile();
    assertThat(classPath[1]).isEqualTo(root.toRealPath() + "/ext/*");
  }

  @Test
  void theSecondStartHasTheClassesThatTheFirstHadArchived() throws Exception {
    Path java = directory.resolve("home/bin/java");
    ProcessResult.script(
        java,
        "for word; do case $word in -XX:ArchiveClassesAtExit=*) echo > \"${word#*=}\";; esac; done\n"
            + "printf '%s\\n' \"$@\"");
    Path cache = directory.resolve("cache");
    Map<String, String> user =
        Map.of(
            "PATH", "/usr/bin:/bin",
            "JAVA_HOME", directory.resolve("home").toString(),
            "XDG_CACHE_HOME", cache.toString());
    String program = root.resolve("bin/registrar").toString();
    assertThat(ProcessResult.of(user, program).out()).doesNotContain("SharedArchiveFile");

    long deadline = System.nanoTime() + MADE_WITHIN.toNanos();
    while (!ProcessResult.of(user, program).out().contains("-XX:SharedArchiveFile=" + cache)
        || names(cache).size() > 1) {
      assertThat(System.nanoTime()).isLessThan(deadline);
    }
  }

  @Test
  void startsWithoutAClassArchiveDirectory() throws Exception {
    Path file = Files.writeString(directory.resolve("file"), "no directory");
    Map<String, String> user =
        Map.of("PATH", environment.get("PATH"), "XDG_CACHE_HOME", file.toString());
    ProcessResult ran =
        ProcessResult.of(user, root.resolve("bin/agent-fleet").toString(), "--check");
    assertThat(ran.status()).isZero();
    assertThat(ran.err()).isEmpty();
    assertThat(ran.lines()).endsWith("--check").doesNotContain("-Xlog:cds*=off:stderr");
  }

  @ParameterizedTest
  @ValueSource(strings = {"reference-master", "registrar", "agent-fleet"})
  @Tag("slow")
  void aProgramTellsItsVersion(String program) throws Exception {
    Map<String, String> user =
        Map.of("PATH", "/usr/bin:/bin", "JAVA_HOME", System.getProperty("java.home"));
    ProcessResult ran =
        ProcessResult.of(user, root.resolve("bin").resolve(program).toString(), "--version");
    String version = root.getFileName().toString().replace("registrar-", "");
    assertThat(ran).isEqualTo(new ProcessResult(0, program + " " + version + "\n", ""));
  }

  @Test
  void theUnitWaitsForTheVolumeOfTheWorkDirectory() throws IOException {
    Properties flags = new Properties();
    flags.load(
        new StringReader(Files.readString(root.resolve("share/flags/reference-master.flags"))));
    String behindTheLink = flags.getProperty("work_dir").replace("/var/lib/", "/var/lib/private/");
    assertThat(Files.readAllLines(root.resolve("share/systemd/reference-master.service")))
        .containsSubsequence(
            "[Unit]", "RequiresMountsFor=" + behindTheLink, "[Service]", "DynamicUser=yes");
  }

  @Test
  void theUnitKeepsTheDirectoriesOfTheSampleFlagsAndOfTheManual() throws IOException {
    Properties unit = new Properties();
    unit.load(
        new StringReader(Files.readString(root.resolve("share/systemd/reference-master.service"))));
    List<String> kept =
        Stream.of(unit.getProperty("StateDirectory").split(" ")).map("/var/lib/"::concat).toList();
    for (String file : List.of("share/flags/reference-master.flags", "docs/backups.md")) {
      assertThat(
              Pattern.compile("backup_dir=(\\S+)")
                  .matcher(Files.readString(root.resolve(file)))
                  .results())
          .isNotEmpty()
          .allSatisfy(named -> assertThat(named.group(1)).isIn(kept));
    }
  }
}
