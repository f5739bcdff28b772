package io.registrar.spark;

import io.registrar.BusyException;
import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.UnreachableException;
import io.registrar.spi.support.Deadline;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.apache.spark.deploy.master.PersistenceEngine;
import org.apache.spark.serializer.Serializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;
import scala.reflect.ClassTag;

/**
 * Keeps Spark's applications, drivers and workers in the registry.
 *
 * <p>Spark only logs what is thrown here, drops the request, and goes on leading. So a master whose
 * memory may differ from the registry steps down.
 */
final class SparkPersistence extends PersistenceEngine {
  private static final Logger LOG = LoggerFactory.getLogger(SparkPersistence.class);
  private static final long RETRY_MILLIS = 100;

  private final SparkElection election;
  private final Serializer serializer;
  private final SparkSettings settings;

  SparkPersistence(SparkElection election, Serializer serializer, SparkSettings settings) {
    this.election = election;
    this.serializer = serializer;
    this.settings = settings;
  }

  @Override
  public void persist(String name, Object value) {
    ByteBuffer buffer = serializer.newInstance().serialize(value, ClassTag.AnyRef());
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    SparkEntry entry = new SparkEntry(name, Base64.getEncoder().encodeToString(bytes));
    write(
        "storing " + name,
        edit -> {
          edit.put(SparkEntry.typeOf(name), entry);
          return name;
        });
  }

  @Override
  public void unpersist(String name) {
    write(
        "removing " + name,
        edit -> {
          edit.remove(SparkEntry.typeOf(name), name);
          return name;
        });
  }

  private void write(String what, Operation<String> change) {
    Registrar registrar = election.registrar();
    Outcome<String> outcome;
    try {
      outcome = retrying(registrar, change);
    } catch (RegistrarException | InterruptedException | RuntimeException e) {
      String why = what + " failed: " + e.getMessage();
      election.stepDown(why);
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new IllegalStateException(why, e);
    }
    // No step down: one oversized application would end each master in turn.
    if (outcome instanceof Outcome.Refused<String> refused) {
      throw new IllegalArgumentException(
          what + " is refused, so Spark does not accept it: " + refused.reason());
    }
  }

  private Outcome<String> retrying(Registrar registrar, Operation<String> change)
      throws RegistrarException, InterruptedException {
    Deadline deadline = Deadline.after(settings.retryFor());
    while (true) {
      try {
        return registrar.applyAndWait(change, Principal.MASTER);
      } catch (BusyException | UnreachableException withoutEffect) {
        if (deadline.hasPassed()) {
          throw withoutEffect;
        }
        Thread.sleep(RETRY_MILLIS);
      }
    }
  }

  /** Throws on a standby: with an empty answer, Spark would lead a cluster without records. */
  @Override
  public <T> Seq<T> read(String prefix, ClassTag<T> tag) {
    Registrar registrar = election.registrar();
    List<T> values = new ArrayList<>();
    try {
      for (SparkEntry entry :
          registrar.registry().withPrefix(SparkEntry.typeOf(prefix), prefix).toList()) {
        try {
          values.add(deserialize(entry, tag));
        } catch (IOException | ClassNotFoundException | RuntimeException e) {
          // As in Spark's own modes; otherwise one record would keep every master from leading.
          LOG.error(
              "{} is skipped: unreadable, or barred by {}", entry.name(), SparkSettings.FILTER, e);
        }
      }
    } catch (RuntimeException | Error e) {
      election.stepDown(
          "reading the records failed: " + e); // or it would hold the lease as a standby
      throw e;
    }
    return CollectionConverters.asScala(values).toList();
  }

  private <T> T deserialize(SparkEntry entry, ClassTag<T> tag)
      throws IOException, ClassNotFoundException {
    byte[] bytes = Base64.getDecoder().decode(entry.serialized());
    try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
      in.setObjectInputFilter(settings.filter());
      @SuppressWarnings("unchecked") // the tag's class is T's
      T value = (T) tag.runtimeClass().cast(in.readObject());
      return value;
    }
  }
}
