package io.registrar.log.registry;

import static io.registrar.log.registry.AgingEnsemble.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.port.Peers;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.StopReason;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real members over years: those that have left never take the addresses or links of the others.
 */
class AgingEnsembleTest {
  /** New members start together, because each waits for seconds before it joins. */
  private static final int REPLACEMENTS_A_ROUND = 4;

  private final Random random = new Random(ThisRun.seed(1));
  private final List<Integer> removed = new ArrayList<>();
  private AgingEnsemble log;
  private int lastId = 3;

  @BeforeEach
  void begin(@TempDir Path root) throws Exception {
    log = new AgingEnsemble(root);
  }

  @AfterEach
  void end() {
    log.close();
  }

  @Test
  @Tag("slow")
  void membersFindEachOtherAlthoughTheBooksAreFull() throws Exception {
    for (int i = 0; i < 2 * AddressBook.MAX_LEARNED; i++) {
      log.addOneThatNeverStarts(++lastId);
    }
    replaceSome();
    checkVoters();
    checkThatAnyOneCanBeLost();
    checkThatARemovedMemberIsToldSo();
  }

  /** Each kind of event happens at least once a round, and so more often than the book has room. */
  @Test
  @Tag("long")
  void aLogOfThreeOutlivesHundredsOfItsMembers() throws Exception {
    for (int round = 0; round < ThisRun.cases(75); round++) {
      log.addOneThatNeverStarts(++lastId);
      replaceSome();
      log.loseDisk(anyFollower());
      int restarted = anyFollower();
      log.stop(restarted);
      log.start(restarted);
      checkVoters();
    }
    checkThatAnyOneCanBeLost();
    checkThatARemovedMemberIsToldSo();
  }

  @Test
  void aMemberStartsWhoseFlagsStillNameAllFormerOnes() throws Exception {
    await("the log is noted", () -> Files.exists(log.ensembleFile(3)));
    log.stop(3);
    for (int i = 0; i < Membership.MOST; i++) {
      log.addToFlags(3, ++lastId);
    }
    log.start(3);
    checkVoters();
  }

  private void replaceSome() throws Exception {
    List<Integer> fresh = new ArrayList<>();
    for (int i = 0; i < REPLACEMENTS_A_ROUND; i++) {
      boolean reused = i == 0 && !removed.isEmpty();
      fresh.add(reused ? removed.remove(random.nextInt(removed.size())) : ++lastId);
      log.addAndStart(fresh.get(i));
    }
    for (int id : fresh) {
      await("member " + id + " learns", () -> log.member(id).log().status().base().isPresent());
    }
    for (int id : fresh) {
      int leaving = anyFollower();
      log.promote(id);
      log.remove(leaving);
      log.scrap(leaving);
      removed.add(leaving);
      log.lead(anyFollower());
    }
  }

  private void checkVoters() throws Exception {
    for (int id : log.voters()) {
      Peers peers = log.member(id).log().peers();
      for (int other : log.voters()) {
        MemberId peer = new MemberId(other);
        await(
            "member " + id + " reaches " + other + " and has its address",
            () -> other == id || (peers.answers(peer) && peers.addresses().find(peer).isPresent()));
      }
      assertThat(peers.addresses().all()).hasSizeLessThanOrEqualTo(AddressBook.MAX_LEARNED);
      await("the log is noted", () -> Files.exists(log.ensembleFile(id)));
      assertThat(Files.size(log.ensembleFile(id))).isLessThan(1_024);
    }
  }

  private void checkThatAnyOneCanBeLost() throws Exception {
    List<Integer> voters = log.voters();
    for (int i = 0; i < voters.size(); i++) {
      log.stop(voters.get(i));
      log.lead(voters.get((i + 1) % voters.size()));
      log.start(voters.get(i));
    }
  }

  private void checkThatARemovedMemberIsToldSo() throws Exception {
    int gone = anyFollower();
    log.stop(gone);
    log.remove(gone);
    for (int i = 0; i < AddressBook.MAX_LEARNED; i++) {
      log.addOneThatNeverStarts(++lastId);
    }
    log.start(gone);
    await("the removed member stops", () -> log.member(gone).log().status().hasEnded());
    assertThat(log.member(gone).log().status().stopped()).contains(StopReason.REMOVED);
  }

  private int anyFollower() {
    List<Integer> followers = log.voters().stream().filter(it -> it != log.leader()).toList();
    return followers.get(random.nextInt(followers.size()));
  }
}
