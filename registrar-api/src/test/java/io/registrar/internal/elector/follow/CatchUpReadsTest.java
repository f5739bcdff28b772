package io.registrar.internal.elector.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.RegistryState;
import io.registrar.internal.registrar.header.HeaderLineage;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.watch.LatestRegistry;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Header;
import io.registrar.spi.Storage;
import io.registrar.spi.support.Deadline;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** When a standby's copy may answer a current read. Each head differs from the copy in one way. */
class CatchUpReadsTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Registry COPY = new Registry(5, 1, recordsOf("a"));
  private static final Registry READ_ANEW = new Registry(9, 1, recordsOf("b"));
  private static final RegistryHeader OWN = RegistryHeader.founding(1).describing(COPY.records());

  private final LatestRegistry latest = new LatestRegistry();

  record Note(String id) {
    static final RecordType<Note> TYPE = RecordType.json("note", Note.class, Note::id);
  }

  static Stream<Arguments> otherHeads() {
    return Stream.concat(
        Stream.of(
            Arguments.of("later", head(6, OWN)),
            Arguments.of("earlier", head(4, OWN)),
            Arguments.of("other records", head(5, OWN.describing(recordsOf("b")))),
            Arguments.of(
                "another registry", head(5, RegistryHeader.founding(1).describing(COPY.records()))),
            Arguments.of("no registry", new HeadLookup.Head(5, 1, Header.EMPTY))),
        Stream.of(RegistryState.values())
            .filter(state -> state != RegistryState.ACTIVE)
            .map(state -> Arguments.of(state.name(), head(5, OWN.as(state, "")))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("otherHeads")
  void theCopyDoesNotAnswerForAnotherHead(String how, HeadLookup.Head head) throws Exception {
    keep(COPY);
    assertThat(read(() -> head)).isSameAs(READ_ANEW);
  }

  @Test
  void theCopyAnswersForItsOwnHeadOnceThereIsOne() throws Exception {
    assertThat(read(() -> head(5, OWN))).isSameAs(READ_ANEW);
    keep(COPY);
    assertThat(read(() -> head(5, OWN))).isSameAs(COPY);
  }

  @ParameterizedTest
  @CsvSource({"6, false", "7, true", "8, true"})
  void aCopyThatAdvancesMeanwhileMustReachTheHead(long version, boolean answers) throws Exception {
    keep(COPY);
    Registry advanced = new Registry(version, 1, recordsOf("c"));
    Registry found =
        read(
            () -> {
              keep(advanced);
              return head(7, OWN.describing(advanced.records()));
            });
    assertThat(found).isSameAs(answers ? advanced : READ_ANEW);
  }

  private void keep(Registry copy) {
    latest.read(latest.mark(), copy, HeaderLineage.of(OWN.write(Header.EMPTY)));
  }

  private Registry read(Supplier<HeadLookup.Head> head) throws Exception {
    class WithHead extends ForwardingStorage implements HeadLookup {
      WithHead() {
        super(new InMemoryStorage());
      }

      @Override
      public Head readHead(Duration timeout) {
        return head.get();
      }
    }
    try (Storage storage = new WithHead()) {
      return new CatchUpReads(storage, latest, () -> false, () -> READ_ANEW)
          .read(Deadline.after(LONG));
    }
  }

  private static HeadLookup.Head head(long version, RegistryHeader header) {
    return new HeadLookup.Head(version, 1, header.write(Header.EMPTY));
  }

  private static Records recordsOf(String id) {
    return Records.EMPTY.with(Note.TYPE, new Note(id));
  }
}
