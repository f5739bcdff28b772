package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.release.Conversation.Exchange;
import io.registrar.server.master.Main;
import io.registrar.tck.fault.ChildJvm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The master answers what earlier releases answered: routes, statuses, fields and metrics. */
@Tag("slow")
class PromisedHttpTest {
  private static final String LEADS = "reference-master leads at ";

  /** Its answer has more fields once a sample has been taken, so those cannot be required. */
  private static final String SAMPLED = "GET /metrics/last-hour";

  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void theMasterAnswersAsItDid(@TempDir Path work) throws Exception {
    // GET /logging shows the configuration, which would otherwise be that of the command's jar.
    List<String> logging = List.of("-Dlogback.configurationFile=only-errors.xml");
    List<String> flags = List.of("--port=0", "--work_dir=" + work);
    try (ChildJvm master = ChildJvm.start(Main.class, Duration.ofMinutes(2), logging, flags)) {
      String url = master.await(LEADS).substring(LEADS.length()).split("[ ,]")[0];
      Conversation conversation = new Conversation(url);
      SoftAssertions all = new SoftAssertions();
      List<String> today = new ArrayList<>();
      for (Exchange promised : Conversation.read(PromisedLines.read("http"))) {
        List<String> answer = conversation.ask(promised.request());
        all.assertThat(answer).as(promised.request()).containsAll(promised.answer());
        boolean varies = promised.request().equals(SAMPLED);
        today.addAll((varies ? promised : new Exchange(promised.request(), answer)).lines());
      }
      all.assertAll();
      assertThat(master.isAlive()).isTrue();
      PromisedLines.promise("http", today);
    }
  }
}
