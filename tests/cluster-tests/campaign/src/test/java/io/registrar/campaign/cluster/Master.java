package io.registrar.campaign.cluster;

import io.registrar.campaign.check.Judges;
import io.registrar.campaign.embedder.Embedder;
import io.registrar.fixture.net.FreePorts;
import io.registrar.tck.fault.FileDamage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Talks to one machine's {@link Embedder}, through its restarts, and records all that it says. */
public final class Master {
  /** In the campaign's directory. Classes there hide those of the product from the masters. */
  public static final String MUTANT_CLASSES = "mutant";

  /** What Spring Boot's buildpacks set. */
  private static final List<String> OPTIONS = List.of("-XX:MaxDirectMemorySize=10M");

  private final int id;
  private final int adminPort = FreePorts.next();
  private final Path work;
  private final Path settings;
  private final Machine machine;
  private final List<Conversation> conversations = new CopyOnWriteArrayList<>();

  Master(int id, Path home, Judges judges, Consumer<String> events, Moments moments)
      throws IOException {
    this.id = id;
    work = Files.createDirectory(home.resolve("master" + id + "-work"));
    settings = home.resolve("master" + id + ".settings");
    String classes =
        home.resolve(MUTANT_CLASSES) + File.pathSeparator + System.getProperty("java.class.path");
    machine =
        new Machine(
            "master" + id,
            home,
            work,
            Machine.java(
                classes,
                OPTIONS,
                Embedder.class,
                work.toString(),
                settings.toString(),
                toString(),
                Integer.toString(adminPort)));
    machine.talkTo(
        process ->
            conversations.add(
                0,
                new Conversation(
                    toString(),
                    process,
                    judges,
                    events,
                    moment -> moments.announce(moment, machine))));
  }

  /** From 1. */
  public int id() {
    return id;
  }

  /** The same for all its processes, so that the others' links to it last. */
  int adminPort() {
    return adminPort;
  }

  public Path work() {
    return work;
  }

  public Machine machine() {
    return machine;
  }

  /** Empty while no process has started its elector. */
  public Optional<Conversation> conversation() {
    return conversations.stream().findFirst().filter(Conversation::isOpen);
  }

  public boolean leads() {
    return conversation().filter(Conversation::leads).isPresent();
  }

  /** Replaces the settings, which count from the next start of an elector. */
  public void configure(List<String> lines) throws IOException {
    Path next = Files.write(settings.resolveSibling(this + ".next"), lines);
    Files.move(next, settings, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Starts it again with an empty work directory. */
  public void reset() throws IOException {
    machine.cutPower();
    FileDamage.deleteTree(work);
    Files.createDirectory(work);
    machine.release();
  }

  /** With all its processes so far, the latest first. */
  public List<Conversation> conversations() {
    return conversations;
  }

  @Override
  public String toString() {
    return "master" + id;
  }
}
