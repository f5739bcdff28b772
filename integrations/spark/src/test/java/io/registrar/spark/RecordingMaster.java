package io.registrar.spark;

import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.apache.spark.SparkConf;
import org.apache.spark.deploy.master.LeaderElectable;
import org.apache.spark.serializer.JavaSerializer;
import scala.jdk.javaapi.CollectionConverters;
import scala.reflect.ClassTag;

/** Stands in for Spark's master: notes what it is told, and can disturb its own commits. */
final class RecordingMaster implements LeaderElectable, AutoCloseable {
  interface Commit {
    Object run() throws Throwable;
  }

  interface Disturbance {
    Object around(Commit commit) throws Throwable;
  }

  final List<String> told = new CopyOnWriteArrayList<>();
  final Queue<Disturbance> nextCommits = new ConcurrentLinkedQueue<>();
  final SparkElection election;
  final SparkPersistence engine;

  RecordingMaster(StorageSource source, Path parent, Duration pause, Duration retryFor)
      throws IOException {
    this(
        new SparkSettings(
            source,
            in(Files.createTempDirectory(parent, "master")),
            Map.of(),
            ObjectInputFilter.Config.createFilter(SparkSettings.DEFAULT_FILTER),
            pause,
            retryFor,
            Duration.ZERO),
        pause);
  }

  /** Has no workers to pause for. */
  RecordingMaster(SparkSettings given) {
    this(given, Duration.ZERO);
  }

  private RecordingMaster(SparkSettings given, Duration pause) {
    SparkSettings settings =
        new SparkSettings(
            () -> disturbed(given.storage()),
            given.elector(),
            given.admin(),
            given.filter(),
            pause,
            given.retryFor(),
            given.recoverWithin());
    election = new SparkElection(settings, why -> told.add("exit: " + why));
    engine = new SparkPersistence(election, new JavaSerializer(new SparkConf(false)));
    election.start(this);
  }

  private static Function<StorageSource, ElectorBuilder> in(Path work) {
    return source -> LeaderElector.on("memory", work, source);
  }

  private Storage disturbed(StorageSource source) throws StorageException {
    return intercept(Storage.class, source.open());
  }

  private <T> T intercept(Class<T> type, T target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          Commit call =
              () -> {
                try {
                  return method.invoke(target, arguments);
                } catch (InvocationTargetException e) {
                  throw e.getCause();
                }
              };
          Disturbance next = method.getName().equals("commit") ? nextCommits.poll() : null;
          Object result = next == null ? call.run() : next.around(call);
          return result instanceof StorageSession session
              ? intercept(StorageSession.class, session)
              : result;
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  RecordingMaster await(String event) {
    Deadline.after(Duration.ofSeconds(30))
        .await("it is told " + event, () -> told.stream().anyMatch(it -> it.startsWith(event)));
    return this;
  }

  List<Object> read(String prefix) {
    return CollectionConverters.asJava(engine.read(prefix, ClassTag.AnyRef()));
  }

  @Override
  public void electedLeader() {
    told.add("elected");
  }

  @Override
  public void revokedLeadership() {
    told.add("revoked");
  }

  @Override
  public void close() {
    election.stop();
  }
}
