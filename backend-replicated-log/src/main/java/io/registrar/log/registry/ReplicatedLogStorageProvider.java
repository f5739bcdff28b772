package io.registrar.log.registry;

import static io.registrar.internal.base.option.OptionNames.spell;

import io.registrar.internal.base.disk.Presence;
import io.registrar.internal.base.message.Causes;
import io.registrar.log.internal.LogFactory;
import io.registrar.log.internal.port.IncompatibleStoreException;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.internal.port.StoreInUseException;
import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.Capability;
import io.registrar.spi.InUseException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * [For embedders] {@code --registry=replicated_log}: a log replicated across the masters' own
 * disks, with no external system. It can start with one member and grow while running.
 */
public final class ReplicatedLogStorageProvider implements StorageProvider {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicatedLogStorageProvider.class);

  @Override
  public String name() {
    return "replicated_log";
  }

  @Override
  public String description() {
    return "a log that the masters keep among themselves: one master, or three or five that go on"
        + " while a majority is there";
  }

  @Override
  public int contractVersion() {
    return 1;
  }

  @Override
  public List<StorageOption<?>> options() {
    return LogFlags.ALL;
  }

  /** True if a local log exists, or other members are configured that may have one. */
  @Override
  public boolean mayHoldRegistry(StorageSettings settings) {
    LogOptions options = LogFlags.read(settings);
    try {
      return options.members().size() > 1 || Presence.exists(options.directory());
    } catch (IOException e) {
      return true; // opening it reports the error, and is retried
    }
  }

  /** A new log of several members begins empty once all run, and any of them could lead it. */
  @Override
  public void checkTarget(StorageSettings settings) throws IncompatibleException {
    LogOptions options = LogFlags.read(settings);
    if (options.members().size() > 1) {
      throw new IncompatibleException(
          spell(
              settings.spelling(),
              "a registry is moved or restored into a log of one member, but {log_members}"
                  + " names {}. Run this again with {log_listen}={} instead of {log_members}, and"
                  + " let that master lead. Then, for each other master in turn: run 'registrar"
                  + " member add ID@HOST:PORT', start it with the options that this prints, and run"
                  + " 'registrar member promote ID'. See \"Move to a log of three\" in docs/planned-changes.md",
              options.members().size(),
              MemberAddress.write(options.listen().orElseThrow())));
    }
    int voters = rememberedVoters(options);
    if (voters > 1) {
      throw new IncompatibleException(
          "a registry is moved or restored into a log of one member, but the log in "
              + options.directory()
              + " has "
              + voters
              + ". To undo changes while its masters run, use 'registrar put-back'. Only to give up"
              + " that log and its records: stop all its masters, move aside that directory and "
              + options.memory()
              + " on each, and run this again. See \"Replace a lost registry\" in the manual");
    }
  }

  private static int rememberedVoters(LogOptions options) {
    try {
      return LogFactory.rememberedVoters(options);
    } catch (IOException e) {
      LOG.debug("the ensemble file cannot be read; opening the log says what is wrong", e);
      return 0;
    }
  }

  /** Does not wait for the other members. A log of one is ready on return, or refused. */
  @Override
  public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
    LogOptions options = LogFlags.read(settings);
    try {
      QuorumFlag.requirePeers(settings, options);
    } catch (IOException e) {
      throw notOpened(options, e);
    }
    LogStorage storage = open(options, settings.registry(), settings.spelling(), timeout);
    QuorumFlag.warning(settings, voters(options, storage)).ifPresent(LOG::warn);
    return storage;
  }

  /** The log's voters or, before bootstrap, the configured members. */
  private static Collection<MemberId> voters(LogOptions options, LogStorage storage) {
    Set<MemberId> configured = new TreeSet<>(options.members().keySet());
    configured.add(options.self());
    return storage
        .log()
        .status()
        .base()
        .<Collection<MemberId>>map(base -> base.membership().voters().keySet())
        .orElse(configured);
  }

  static LogStorage open(LogOptions options, OptionSpelling spelling, Duration timeout)
      throws StorageException {
    return open(options, RegistryName.DEFAULT, spelling, timeout);
  }

  private static LogStorage open(
      LogOptions options, RegistryName registry, OptionSpelling spelling, Duration timeout)
      throws StorageException {
    RegistryStateMachine stateMachine = new RegistryStateMachine();
    RegistryClientHandler clientHandler = new RegistryClientHandler();
    LogMember log = start(options, registry, spelling, stateMachine, clientHandler);
    Runnable undo = log::close;
    boolean opened = false;
    try {
      LogStorage storage = storage(options, spelling, stateMachine, log);
      undo = storage::close;
      if (options.listen().isEmpty()) {
        ReplicaReadiness.awaitVote(log, spelling, () -> false, Deadline.after(timeout));
      }
      clientHandler.open(storage);
      opened = true;
      return storage;
    } finally {
      if (!opened) {
        undo.run();
      }
    }
  }

  private static LogMember start(
      LogOptions options,
      RegistryName registry,
      OptionSpelling spelling,
      RegistryStateMachine stateMachine,
      RegistryClientHandler clientHandler)
      throws StorageException {
    try {
      if (options.members().size() > 1) {
        LogFactory.setAsideIfUnused(options);
      }
      return LogFactory.openMember(
          options, registry.text(), stateMachine, clientHandler, spelling::of);
    } catch (StoreInUseException e) {
      throw new InUseException(String.valueOf(e.getMessage()), e);
    } catch (IncompatibleStoreException e) {
      throw new IncompatibleException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw notOpened(options, e);
    }
  }

  private static UnavailableException notOpened(LogOptions options, IOException e) {
    return new UnavailableException(
        "the log in " + options.directory() + " cannot be opened: " + Causes.message(e), e);
  }

  private static LogStorage storage(
      LogOptions options,
      OptionSpelling spelling,
      RegistryStateMachine stateMachine,
      LogMember log) {
    LeaderAnnouncer announcer =
        new LeaderAnnouncer(
            options.pace().heartbeat(),
            options.pace().election(),
            () -> others(options.self(), log),
            log.peers()::sendNote);
    PeerClocks clocks = new PeerClocks(Clock.systemUTC(), log.peers()::sendNote);
    stateMachine.addNoteReader(clocks::onNote);
    AddressGossip gossip =
        new AddressGossip(
            log.peers().addresses(), () -> others(options.self(), log), log.peers()::sendNote);
    MemberReports memberReports = new MemberReports(log, gossip::masterOf);
    stateMachine.addNoteReader(gossip::onNote);
    log.peers().eachSecond(gossip::broadcast);
    log.peers().eachSecond(memberReports::tick);
    Set<Capability> capabilities = EnumSet.of(Capability.DURABLE, Capability.CHANGES);
    if (options.listen().isPresent()) {
      // Without a listening address, no other process can share the log or be elected.
      capabilities.add(Capability.SHARED);
      capabilities.add(Capability.ELECTION);
    }
    FirstLeadGuard firstLead = new FirstLeadGuard(options, spelling, log, stateMachine);
    return new LogStorage(
        log,
        firstLead,
        stateMachine,
        capabilities,
        new LogElection(
            log,
            firstLead,
            stateMachine,
            announcer,
            gossip,
            new LeadershipTransfer(
                options.self(),
                () -> others(options.self(), log),
                log.peers()::sendNote,
                log.peers()::answers),
            memberReports,
            spelling),
        clocks,
        memberReports,
        spelling,
        "the log in " + options.directory());
  }

  private static Collection<MemberId> others(MemberId self, LogMember log) {
    Set<MemberId> others = new TreeSet<>(log.peers().addresses().all().keySet());
    log.status().base().ifPresent(base -> others.addAll(base.membership().voters().keySet()));
    others.remove(self);
    return others;
  }
}
