package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.admin.AdminServer;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.repair.PutBackVerb;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.snapshot.SnapshotFile;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;

/** A registry in memory, the versions of a program that lead it in turn, and its operator. */
final class PutBackSite implements AutoCloseable {
  record Item(String id, String text) {}

  private final SharedMemory memory = new SharedMemory();
  private final Path home;
  private int deployments;
  private LeaderElector elector;
  private Registrar leader;
  private URI address;

  PutBackSite(Path home) {
    this.home = home;
  }

  static RecordType<Item> kind(String name) {
    return RecordType.json(name, Item.class, Item::id);
  }

  void deploy(List<RecordType<?>> types, Migration... migrations) throws Exception {
    close();
    Path work = home.resolve("work-" + System.identityHashCode(this) + "-" + deployments++);
    elector =
        LeaderElector.on("memory", work, memory::open)
            .types(types.toArray(RecordType<?>[]::new))
            .migrations(migrations)
            .start();
    leader = elector.awaitLead(Duration.ofMinutes(1));
    address = AdminServer.start(elector, Map.of("port", "0", "allow_repairs", "true")).address();
  }

  URI address() {
    return address;
  }

  void put(RecordType<Item> type, Map<String, String> texts) throws Exception {
    leader
        .applyAndWait(
            edit -> {
              for (Map.Entry<String, String> it : texts.entrySet()) {
                edit.put(type, new Item(it.getKey(), it.getValue()));
              }
              return true;
            })
        .result();
  }

  Map<String, String> texts(RecordType<Item> type) {
    Map<String, String> texts = new TreeMap<>();
    leader.registry().all(type).forEach(it -> texts.put(it.id, it.text));
    return texts;
  }

  /** Returns the registry's id. */
  String backUp(String name) throws Exception {
    return SnapshotFile.save(leader.snapshot(), home.resolve(name), Progress.NONE).registry();
  }

  String putBack(int status, String arguments) {
    return putBack(address, status, arguments);
  }

  /** Returns all that the verb has printed. A tilde stands for the home directory. */
  String putBack(URI master, int status, String arguments) {
    StringWriter said = new StringWriter();
    PrintWriter both = new PrintWriter(said, true);
    String[] words = (arguments + " --master=" + master).split(" ", -1);
    for (int i = 0; i < words.length; i++) {
      words[i] = words[i].replace("~", home.toString());
    }
    int ended =
        new CommandLine(new PutBackVerb())
            .setOut(both)
            .setErr(both)
            .setExecutionExceptionHandler(
                (e, line, parsed) -> {
                  if (!(e instanceof CannotRunException)) {
                    throw e;
                  }
                  both.println(e.getMessage());
                  return 3;
                })
            .execute(words);
    assertThat(ended).as("%s%n%s", arguments, said).isEqualTo(status);
    return said.toString().replace(home.toString(), "~");
  }

  @Override
  public void close() {
    if (elector != null) {
      elector.close();
    }
  }
}
