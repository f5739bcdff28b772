package io.registrar.spring.comparison;

import static io.registrar.spring.comparison.SessionCluster.JETTY;
import static io.registrar.spring.comparison.SessionCluster.LEADER;
import static io.registrar.spring.comparison.SessionCluster.TOMCAT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spring.comparison.SessionCluster.Outcome;
import io.registrar.spring.comparison.SessionFilters.Fate;
import io.registrar.spring.comparison.SessionFilters.Habit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.session.FlushMode;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;

/** A standby saves nothing of a session once the leader may have served the request. */
class ForwardedSessionTest {
  private static final SessionCluster CLUSTER = new SessionCluster();

  private String id = "";

  @BeforeAll
  static void start(@TempDir Path work) throws Exception {
    CLUSTER.start(work);
  }

  @AfterAll
  static void stop() {
    CLUSTER.close();
  }

  @BeforeEach
  void storeOneSession() {
    CLUSTER.sql.update("delete from spring_session");
    CLUSTER.store.setFlushMode(FlushMode.ON_SAVE);
    id = storeGuest(CLUSTER.store);
  }

  static List<Arguments> logins() {
    List<Arguments> all = new ArrayList<>();
    for (Setup standby : List.of(TOMCAT, JETTY)) {
      for (FlushMode mode : FlushMode.values()) {
        for (Fate fate : Fate.values()) {
          all.add(Arguments.of(standby, mode, fate, Habit.LOADS));
        }
        for (Habit habit :
            List.of(Habit.CHECKS_THE_ID, Habit.FLUSHES, Habit.TURNS_INTO_POST, Habit.DISPATCHES)) {
          all.add(Arguments.of(standby, mode, Fate.FLUSHED, habit));
        }
      }
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("logins")
  void theIdFromBeforeALoginStaysInvalid(Setup standby, FlushMode mode, Fate fate, Habit habit)
      throws Exception {
    CLUSTER.store.setFlushMode(mode);

    Outcome outcome = CLUSTER.send(standby, "/sign-in", id, fate, habit);

    Session stored = theStoredSession();
    assertThat(stored.getId()).isNotEqualTo(id);
    assertThat(stored.getAttributeNames()).contains("SPRING_SECURITY_CONTEXT");
    assertThat(outcome.users()).containsOnly("guest");
    if (fate == Fate.LOST || fate == Fate.BROKEN) {
      assertThat(outcome.answer()).contains("\"outcome\":\"unknown\"").doesNotContain("SESSION=");
    } else {
      assertThat(outcome.answer())
          .startsWith("HTTP/1.1 200")
          .containsOnlyOnce("SESSION=")
          .contains(Base64.getEncoder().encodeToString(stored.getId().getBytes(UTF_8)));
    }
  }

  @Test
  void theLeadersTimeoutStaysAndTheStandbysChangeIsDropped() throws Exception {
    CLUSTER.send(TOMCAT, "/stay", id, Fate.WHOLE, Habit.WRITES);

    assertThat(theStoredSession().getMaxInactiveInterval()).hasDays(1);
    assertThat(theStoredSession().getAttributeNames()).containsOnly("user");
  }

  @Test
  void aFilterStillReadsWhoHasSignedOut() throws Exception {
    Outcome outcome = CLUSTER.send(TOMCAT, "/sign-out", id, Fate.WHOLE, Habit.WRITES);

    assertThat(outcome.users()).containsExactly("guest");
    assertThat(storedIds()).isEmpty();
  }

  @Test
  void aSessionThatTheStandbyCreatedIsReadableButNotStored() throws Exception {
    CLUSTER.store.deleteById(id);

    Outcome outcome = CLUSTER.send(TOMCAT, "/stay", id, Fate.WHOLE, Habit.CREATES);

    assertThat(outcome.users()).containsExactly("newcomer");
    assertThat(theStoredSession().getMaxInactiveInterval()).hasDays(1);
  }

  @Test
  void aRequestThatIsNeverSentIsSaved() throws Exception {
    Outcome outcome = CLUSTER.send(TOMCAT, "/stay", id, Fate.WHOLE, Habit.SHOWS_CERTIFICATE);

    assertThat(outcome.answer()).startsWith("HTTP/1.1 421");
    assertThat(theStoredSession().getAttributeNames()).contains("seen");
  }

  @Test
  void aRequestThatAStandbyServesIsSaved() throws Exception {
    CLUSTER.send(TOMCAT, "/exempt", id, Fate.WHOLE, Habit.WRITES);

    assertThat(theStoredSession().getAttributeNames()).contains("seen", "SPRING_SECURITY_CONTEXT");
  }

  @Test
  void aRequestToTheLeaderIsSaved() throws Exception {
    CLUSTER.send(LEADER, "/sign-in", id, Fate.WHOLE, Habit.WRITES);

    assertThat(theStoredSession().getAttributeNames()).contains("seen", "SPRING_SECURITY_CONTEXT");
  }

  private static <S extends Session> String storeGuest(SessionRepository<S> store) {
    S session = store.createSession();
    session.setAttribute("user", "guest");
    store.save(session);
    return session.getId();
  }

  private static Session theStoredSession() {
    List<String> ids = storedIds();
    assertThat(ids).hasSize(1);
    SessionRepository<? extends Session> store = CLUSTER.store;
    return requireNonNull(store.findById(ids.get(0)));
  }

  private static List<String> storedIds() {
    return CLUSTER.sql.query("select session_id from spring_session", (row, n) -> row.getString(1));
  }
}
