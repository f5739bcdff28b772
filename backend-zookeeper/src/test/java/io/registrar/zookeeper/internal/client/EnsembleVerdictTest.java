package io.registrar.zookeeper.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.zookeeper.internal.client.EnsembleVerdict.Action;
import io.registrar.zookeeper.internal.client.EnsembleVerdict.Answer;
import io.registrar.zookeeper.internal.client.EnsembleVerdict.Node;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnsembleVerdictTest {
  @ParameterizedTest
  @CsvSource({
    // our server, servers in its list, the other server, our node there, the verdict
    "MEMBER, 3, MEMBER, PRESENT, STAY",
    "MEMBER, 3, MEMBER, UNKNOWN, STAY",
    "MEMBER, 3, DOWN, UNKNOWN, STAY",
    "MEMBER, 3, MEMBER, ABSENT, WARN",
    "MEMBER, 3, UNKNOWN, ABSENT, WARN",
    "MEMBER, 3, STANDALONE, UNKNOWN, WARN",
    "STANDALONE, 0, STANDALONE, PRESENT, STAY",
    "STANDALONE, 1, STANDALONE, PRESENT, STAY",
    "STANDALONE, 0, STANDALONE, UNKNOWN, STAY",
    "STANDALONE, 0, DOWN, UNKNOWN, STAY",
    "STANDALONE, 0, UNKNOWN, UNKNOWN, STAY",
    "STANDALONE, 0, STANDALONE, ABSENT, LEAVE",
    "STANDALONE, 0, UNKNOWN, ABSENT, LEAVE",
    "STANDALONE, 0, MEMBER, UNKNOWN, LEAVE",
    "STANDALONE, 3, DOWN, UNKNOWN, LEAVE",
    "STANDALONE, 3, STANDALONE, PRESENT, LEAVE",
    "UNKNOWN, 3, UNKNOWN, PRESENT, STAY",
    "UNKNOWN, 0, UNKNOWN, ABSENT, WARN",
    "DOWN, 3, STANDALONE, UNKNOWN, STAY"
  })
  void theTable(ServerMode own, int listed, ServerMode other, Node node, Action expected) {
    String config = "server.1=a:1:2:participant\n".repeat(listed) + "version=0";
    Answer silent = new Answer("c:1", ServerMode.DOWN, Node.UNKNOWN);

    EnsembleVerdict verdict =
        EnsembleVerdict.of(
            "a:1", own, config, List.of(new Answer("b:1", other, node), silent), 3, "--zk");

    assertThat(verdict.action()).isEqualTo(expected);
    assertThat(verdict.reason()).doesNotContain("c:1");
    assertThat(verdict.reason().contains("a:1")).isEqualTo(expected != Action.STAY);
    assertThat(verdict.reason().contains("needs a restart")).isEqualTo(expected == Action.LEAVE);
  }

  @ParameterizedTest
  @CsvSource({
    // servers listed, those that lack our node, their mode, the verdict
    "2, 1, MEMBER, LEAVE",
    "3, 1, MEMBER, WARN",
    "3, 2, MEMBER, LEAVE",
    "3, 2, UNKNOWN, LEAVE",
    "5, 2, MEMBER, WARN",
    "6, 3, MEMBER, LEAVE",
    "3, 2, STANDALONE, WARN", // their own clients leave them
    "3, 0, MEMBER, STAY" // the others are silent
  })
  void aMemberIsLeftIfHalfOfTheServersLackOurNode(
      int listed, int apart, ServerMode theirs, Action expected) {
    List<Answer> answers = Collections.nCopies(apart, new Answer("b:1", theirs, Node.ABSENT));

    assertThat(EnsembleVerdict.of("a:1", ServerMode.MEMBER, "", answers, listed, "--zk").action())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "Mode: leader, MEMBER",
    "Mode: follower, MEMBER",
    "Mode: observer, MEMBER",
    "Mode: standalone, STANDALONE",
    "Mode: read-only, DOWN",
    "This ZooKeeper instance is not currently serving requests, DOWN",
    "srvr is not executed because it is not in the whitelist., UNKNOWN",
    "'', UNKNOWN"
  })
  void theModeIsReadFromTheAnswer(String line, ServerMode expected) {
    assertThat(ServerMode.in("Zxid: 0x1\n" + line + "\nNode count: 5\n")).isEqualTo(expected);
  }
}
