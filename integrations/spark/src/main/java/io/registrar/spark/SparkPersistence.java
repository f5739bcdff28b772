package io.registrar.spark;

import io.registrar.BusyException;
import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.OutcomeUnknownException;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarEndedException;
import io.registrar.RegistrarException;
import io.registrar.UnreachableException;
import io.registrar.record.RecordType;
import io.registrar.spi.support.Deadline;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.apache.spark.deploy.master.PersistenceEngine;
import org.apache.spark.serializer.Serializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.collection.immutable.Seq;
import scala.reflect.ClassTag;

/**
 * Keeps Spark's applications, drivers and workers. Spark only logs what is thrown here and goes on
 * leading, so a master whose memory may differ from the registry steps down.
 */
final class SparkPersistence extends PersistenceEngine implements ReadingOnScala212 {
  /** Stays serialized, because only Spark's thread can bind the RPC references in it. */
  record Stored(String name, String base64) {}

  static final RecordType<Stored> TYPE = RecordType.json("spark", Stored.class, Stored::name);
  private static final Logger LOG = LoggerFactory.getLogger(SparkPersistence.class);

  private final SparkElection election;
  private final Serializer serializer;

  SparkPersistence(SparkElection election, Serializer serializer) {
    this.election = election;
    this.serializer = serializer;
  }

  @Override
  public void persist(String name, Object value) {
    ByteBuffer buffer = serializer.newInstance().serialize(value, ClassTag.AnyRef());
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    Stored stored = new Stored(name, Base64.getEncoder().encodeToString(bytes));
    write(
        "storing " + name,
        edit -> {
          edit.put(TYPE, stored);
          return name;
        });
  }

  @Override
  public void unpersist(String name) {
    write(
        "removing " + name,
        edit -> {
          edit.remove(TYPE, name);
          return name;
        });
  }

  private void write(String what, Operation<String> change) {
    Registrar registrar = election.registrar();
    Outcome<String> outcome;
    try {
      outcome = retrying(registrar, change);
    } catch (RegistrarEndedException | OutcomeUnknownException e) {
      // The elector ends the term by itself, and knows whether damage was the cause.
      throw new IllegalStateException(what + " failed: " + e.getMessage(), e);
    } catch (RegistrarException | InterruptedException | RuntimeException e) {
      String why = what + " failed: " + Objects.toString(e.getMessage(), e.toString());
      election.stepDown(why);
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new IllegalStateException(why, e);
    }
    // No step down: one oversized application would end each master in turn.
    if (outcome instanceof Outcome.Refused<String> refused) {
      throw new IllegalArgumentException(what + " is refused: " + refused.reason());
    }
  }

  private Outcome<String> retrying(Registrar registrar, Operation<String> change)
      throws RegistrarException, InterruptedException {
    Deadline deadline = Deadline.after(election.settings.retryFor());
    while (true) {
      try {
        return registrar.applyAndWait(change, Principal.MASTER);
      } catch (BusyException | UnreachableException withoutEffect) {
        if (deadline.hasPassed()) {
          throw withoutEffect;
        }
        Thread.sleep(100);
      }
    }
  }

  /** Throws on a standby: with an empty answer, Spark would lead a cluster without records. */
  @Override
  public <T> Seq<T> read(String prefix, ClassTag<T> tag) {
    List<T> values = new ArrayList<>();
    for (Stored stored : election.registrar().registry().withPrefix(TYPE, prefix).toList()) {
      try (ObjectInputStream in = open(stored)) {
        in.setObjectInputFilter(election.settings.filter());
        values.add(tag.unapply(in.readObject()).get());
      } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
        // As in Spark's own modes; otherwise one record would keep every master from leading.
        LOG.error("{} is skipped: unreadable, or barred by the filter", stored.name(), e);
      }
    }
    return asScala(values);
  }

  private static ObjectInputStream open(Stored stored) throws IOException {
    byte[] bytes = Base64.getDecoder().decode(stored.base64());
    return new ObjectInputStream(new ByteArrayInputStream(bytes));
  }

  /** Built by hand, because Scala 2.12 and 2.13 have their converters in different places. */
  private static <T> Seq<T> asScala(List<T> values) {
    scala.collection.immutable.List<T> list = scala.collection.immutable.List$.MODULE$.empty();
    for (int i = values.size() - 1; i >= 0; i--) {
      list = list.$colon$colon(values.get(i));
    }
    return list;
  }
}
