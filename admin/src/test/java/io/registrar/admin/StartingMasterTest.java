package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A script may conclude from an accepted change that the master leads. */
class StartingMasterTest {
  private static final List<String> CHANGES =
      List.of(
          "PUT /members/2",
          "POST /members/2/promote",
          "DELETE /members/2",
          "POST /leader/transfer",
          "POST /migrate",
          "POST /upgrade",
          "POST /clock",
          "POST /put-back");

  @Test
  void aMasterThatNeitherLeadsNorStandsByYetAsksForARetry(@TempDir Path work) throws Exception {
    CompletableFuture<SharedMemory> memory = new CompletableFuture<>();
    ElectorBuilder storage = LeaderElector.on("memory", work, () -> memory.join().open());
    try (EmbeddedMaster master = new EmbeddedMaster(storage, Map.of())) {
      SoftAssertions all = new SoftAssertions();
      try {
        for (String change : CHANGES) {
          String[] words = change.split(" ");
          HttpResponse<String> answer = master.send(words[0], words[1], "{}");
          all.assertThat(answer.statusCode() + " " + answer.body())
              .as(change)
              .startsWith("503")
              .contains("does not lead yet; try again later");
        }
      } finally {
        memory.complete(new SharedMemory());
      }
      all.assertAll();
      assertThat(master.awaitLeads().send("DELETE", "/members/2", "").body())
          .contains("has no members");
    }
  }
}
