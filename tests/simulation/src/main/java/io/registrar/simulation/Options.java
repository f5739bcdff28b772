package io.registrar.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The command line.
 *
 * @param flags by name without the dashes; empty text for one that takes no value
 */
public record Options(long first, long last, Map<String, String> flags) {
  public static final String USAGE =
      """
      Usage: bin/simulate SEEDS [OPTION]...

      Runs a cluster of three masters for each seed, in virtual time, and checks the manual's promises.
      SEEDS is a number, or FIRST-LAST. It needs Linux and a JDK 25, which JDK25 may name.

        --log            use the real replicated log, and not the simulated database
        --minutes=N      let faults come for N virtual minutes; the default is 3
        --faults=A,B     only these kinds of Fault, or 'none'; by default each seed draws its own
        --trace          print each event, commit and line of the log
        --twice          run each seed twice, and fail if the traces differ
        --hashes         print each seed's hash and cost
        --seen           count each kind of event and line, which shows what was never reached
        --mistakes[=A,B] try the deliberate mistakes, each until one of the seeds catches it

      The exit status is 0 if all promises hold or all mistakes are caught, 1 if not, and 2 if it cannot run.""";

  private static final Set<String> SWITCHES =
      Set.of("log", "trace", "twice", "hashes", "seen", "mistakes");
  private static final Set<String> WITH_VALUES = Set.of("minutes", "faults", "mistakes");

  /**
   * @throws IllegalArgumentException if a word is unknown or malformed
   */
  public static Options parse(List<String> words) {
    Map<String, String> flags = new TreeMap<>();
    List<String> seeds = new ArrayList<>();
    for (String word : words) {
      String[] parts = word.replaceFirst("^--", "").split("=", 2);
      if (!word.startsWith("--")) {
        seeds.add(word);
      } else if ((parts.length == 1 ? SWITCHES : WITH_VALUES).contains(parts[0])) {
        flags.put(parts[0], parts.length == 1 ? "" : parts[1]);
      } else {
        throw new IllegalArgumentException("there is no option " + word);
      }
    }
    if (seeds.size() != 1 || !seeds.get(0).matches("\\d{1,18}(-\\d{1,18})?")) {
      throw new IllegalArgumentException("expected a seed or FIRST-LAST, but got " + seeds);
    } else if (!flags.getOrDefault("minutes", "1").matches("[1-9]\\d{0,4}")) {
      throw new IllegalArgumentException("--minutes takes a number from 1 to 99999");
    }
    String[] range = seeds.get(0).split("-", -1);
    long first = Long.parseLong(range[0]);
    long last = Long.parseLong(range[range.length - 1]);
    if (last < first) {
      throw new IllegalArgumentException("the range " + seeds.get(0) + " has no seed");
    }
    return new Options(first, last, flags);
  }

  public boolean has(String flag) {
    return flags.containsKey(flag);
  }

  public long minutes() {
    return Long.parseLong(flags.getOrDefault("minutes", "3"));
  }

  /** The names in a flag's value; empty if it has none. */
  public Optional<List<String>> names(String flag) {
    return Optional.ofNullable(flags.get(flag))
        .filter(value -> !value.isEmpty())
        .map(value -> List.of(value.split(",", -1)));
  }

  public Options with(String flag) {
    Map<String, String> more = new TreeMap<>(flags);
    more.put(flag, "");
    return new Options(first, last, more);
  }

  /** The command that runs this seed again. */
  public String replay(long seed) {
    StringBuilder command = new StringBuilder("bin/simulate " + seed + " --trace");
    command.append(has("log") ? " --log" : "");
    for (String flag : List.of("minutes", "faults")) {
      command.append(has(flag) ? " --" + flag + "=" + flags.get(flag) : "");
    }
    return command.toString();
  }
}
