package io.registrar.release;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Registrar;
import io.registrar.RequestKey;
import io.registrar.admin.AdminServer;
import io.registrar.leader.LeaderElector;
import io.registrar.record.Digest;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.record.SetAside;
import io.registrar.release.BankForms.Form;
import io.registrar.spi.RecordKey;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * An application with migrations, which leads a registry on LevelDB for a few commands. It runs on
 * the libraries of 2.0.0 too, so it uses no later API and no fixture.
 *
 * <p>A command is {@code VERB KIND ID [AMOUNT]}. {@code put} stores a record under a request's key,
 * and has it as its result; {@code put-quietly} has a text instead. Given again, each is a repeat.
 * {@code get} and {@code remove} do as they say. {@code set-aside} and {@code take-back} go through
 * the admin port, and {@code edit-back} through an operation.
 */
public final class Bank {
  /** Begins each line of the program that is an answer. */
  static final String ANSWER = "answer: ";

  private static final Duration LONG = Duration.ofMinutes(2);
  private static final Duration FOR_GOOD = Duration.ofDays(365_000);

  private final HttpClient http = HttpClient.newHttpClient();
  private final Registrar registrar;
  private final URI admin;

  private Bank(Registrar registrar, URI admin) {
    this.registrar = registrar;
    this.admin = admin;
  }

  /** Takes the work directory, the number of migrations that the program has, and commands. */
  public static void main(String[] given) throws Exception {
    List<String> commands = List.of(given).subList(2, given.length);
    lead(Path.of(given[0]), Integer.parseInt(given[1]), commands)
        .forEach(answer -> System.out.println(ANSWER + answer));
  }

  /** Returns each command with its answer, as {@code COMMAND -> ANSWER}. */
  static List<String> lead(Path home, int migrations, List<String> commands) throws Exception {
    try (LeaderElector elector =
            LeaderElector.on("leveldb", home, Map.of())
                .types(
                    BankForms.of("account", migrations).type(),
                    BankForms.of("shift", migrations).type())
                .migrations(BankForms.MIGRATIONS.subList(0, migrations).toArray(Migration[]::new))
                .start();
        AdminServer admin =
            AdminServer.start(
                elector, Map.of("ip", "127.0.0.1", "port", "0", "allow_repairs", "true"))) {
      Bank bank = new Bank(elector.awaitLead(LONG), admin.address());
      List<String> answers = new ArrayList<>();
      for (String command : commands) {
        String[] words = command.split(" ", -1);
        answers.add(command + " -> " + bank.answer(BankForms.of(words[1], migrations), words));
      }
      return answers;
    }
  }

  /** The commands in lines of the form that {@link #lead} returns. */
  static List<String> commandsIn(String dialogue) {
    return dialogue.lines().map(line -> line.substring(0, line.indexOf(" -> "))).toList();
  }

  private <V> String answer(Form<V> form, String[] words) throws Exception {
    RecordType<V> type = form.type();
    String id = words[2];
    RequestKey key = RequestKey.of("bank", String.join(" ", words), "").keptFor(FOR_GOOD);
    Operation<V> put =
        edit -> {
          V value = form.of().apply(id, Long.valueOf(words[3]));
          edit.put(type, value);
          return value;
        };
    return switch (words[0]) {
      case "get" -> shown(type, id);
      case "put" -> outcome(key.once(form.valueClass(), put));
      case "put-quietly" -> outcome(key.once(String.class, edit -> "put " + put.perform(edit)));
      case "remove" ->
          outcome(
              edit -> {
                edit.remove(type, id);
                return "nothing";
              });
      case "set-aside" -> repair("set-aside", type, id);
      case "take-back" -> repair("take-back", type, id);
      case "edit-back" -> editBack(type, id);
      default -> throw new IllegalArgumentException("no such verb: " + words[0]);
    };
  }

  private String shown(RecordType<?> type, String id) {
    return registrar.registry().get(type, id).map(Object::toString).orElse("nothing");
  }

  private String outcome(Operation<?> operation) throws Exception {
    Outcome<?> outcome = registrar.applyAndWait(operation);
    if (outcome instanceof Outcome.Refused<?> refused) {
      return refused.keyWasUsed() ? "key was used" : "refused";
    }
    return String.valueOf(outcome.result());
  }

  private <V> String editBack(RecordType<V> type, String id) throws Exception {
    String aside =
        registrar
            .registry()
            .records()
            .stored(SetAside.KIND)
            .map(it -> it.key().id())
            .filter(it -> it.startsWith(type.kind() + "/" + id + "#"))
            .findFirst()
            .orElseThrow();
    return outcome(
        edit -> {
          edit.takeBack(type, aside);
          return edit.get(type, id).orElseThrow();
        });
  }

  private String repair(String verb, RecordType<?> type, String id)
      throws IOException, InterruptedException {
    RecordKey key = type.key(id);
    String replaces =
        registrar
            .registry()
            .records()
            .bytes(key)
            .map(it -> "&replaces=" + Digest.of(key, it).hex())
            .orElse("");
    URI uri = admin.resolve("/record/" + verb + "?kind=" + key.kind() + "&id=" + id + replaces);
    HttpResponse<String> answer =
        http.send(
            HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.noBody()).build(),
            HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() == 409 && answer.body().contains("registrar put")) {
      return "refused";
    }
    return answer.statusCode() == 200 ? shown(type, id) : answer.body();
  }
}
