package io.registrar.log.registry;

import io.registrar.internal.base.message.Causes;
import io.registrar.log.internal.LogFactory;
import io.registrar.log.internal.port.ClientRequest;
import io.registrar.log.internal.port.LogClient;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.net.Security;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * [For embedders] A client of one running member, for processes outside the ensemble. It reads the
 * registry, follows changes and changes the membership, but cannot write records. Each request
 * opens its own connection. Thread-safe.
 *
 * <pre>{@code
 * try (RegistryClient client = RegistryClient.open(address, new Security.LoopbackOnly());
 *     Snapshot now = client.read(Duration.ofSeconds(10))) {
 *   Optional<StoredRecord> first = now.next();
 * }
 * }</pre>
 */
public final class RegistryClient implements MembershipAdmin, AutoCloseable {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  private final InetSocketAddress member;
  private final LogClient client;

  private RegistryClient(InetSocketAddress member, LogClient client) {
    this.member = member;
    this.client = client;
  }

  /**
   * Creates a client without connecting.
   *
   * @param member the member's listening address
   * @param security with TLS, any certificate issued by the members' authority
   * @throws IOException if the certificate, key or authority is unusable; the message says why
   */
  public static RegistryClient open(InetSocketAddress member, Security security)
      throws IOException {
    return new RegistryClient(member, LogFactory.openClient(security));
  }

  /**
   * Returns the member's status.
   *
   * @throws UnavailableException if the member was not reached in time
   */
  public MemberStatus status(Duration timeout) throws UnavailableException {
    return requestOne(new ClientRequest.Status(), ResponseCodec::readStatus, timeout);
  }

  /**
   * Reads the state at one version, which includes every commit acknowledged before the call.
   *
   * @param timeout limits this call, and each later wait for more records
   * @throws UnavailableException if the member was not reached, or cannot reach a majority
   */
  public Snapshot read(Duration timeout) throws UnavailableException {
    return RemoteSnapshot.of(ask(new ClientRequest.ReadState()), timeout);
  }

  /**
   * The commits after a version, as the member learns them; see {@link
   * io.registrar.spi.Storage#changes}. If the connection is lost, the feed throws, and reconnects
   * on the next call.
   */
  public ChangeFeed changes(long afterVersion) {
    return new RemoteFeed(version -> ask(new ClientRequest.ReadChanges(version)), afterVersion);
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalStateException the member was not reached
   */
  @Override
  public List<MemberReport> members() {
    try {
      return members(DEFAULT_TIMEOUT);
    } catch (UnavailableException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  /**
   * The members and learners, as the member knows them.
   *
   * @throws UnavailableException it was not reached in time
   */
  public List<MemberReport> members(Duration timeout) throws UnavailableException {
    return requestOne(new ClientRequest.ListMembers(), ResponseCodec::readMembers, timeout);
  }

  @Override
  public String addMember(int id, String address, Duration timeout) throws StorageException {
    return requestOne(
        new ClientRequest.AddMember(new MemberId(id), MemberAddress.read(address)),
        ResponseCodec::readText,
        timeout);
  }

  @Override
  public void promoteMember(int id, Duration timeout, Consumer<String> progress)
      throws StorageException {
    requestWithProgress(new ClientRequest.PromoteMember(new MemberId(id)), timeout, progress);
  }

  @Override
  public void removeMember(int id, Duration timeout, Consumer<String> progress)
      throws StorageException {
    requestWithProgress(new ClientRequest.RemoveMember(new MemberId(id)), timeout, progress);
  }

  /** Decodes one part of a response. */
  private interface Decoder<T> {
    T read(Bytes part) throws IOException;
  }

  private <T> T requestOne(ClientRequest request, Decoder<T> decoder, Duration timeout)
      throws UnavailableException {
    try (LogClient.Response response = ask(request)) {
      Optional<Bytes> part = response.next(timeout);
      return decoder.read(part.orElseThrow(() -> new IOException("the response is empty")));
    } catch (IOException e) {
      throw unavailable(e);
    }
  }

  private void requestWithProgress(
      ClientRequest request, Duration timeout, Consumer<String> progress)
      throws UnavailableException {
    Deadline deadline = Deadline.after(timeout);
    try (LogClient.Response response = ask(request)) {
      Optional<Bytes> step = response.next(timeout);
      while (step.isPresent()) {
        progress.accept(ResponseCodec.readText(step.get()));
        step = response.next(Duration.ofNanos(deadline.leftNanos()));
      }
    } catch (IOException e) {
      throw unavailable(e);
    }
  }

  private LogClient.Response ask(ClientRequest request) throws UnavailableException {
    try {
      return client.ask(member, request);
    } catch (IOException e) {
      throw unavailable(e);
    }
  }

  static UnavailableException unavailable(IOException e) {
    return new UnavailableException(Causes.message(e), e);
  }

  /** Aborts all open responses. Idempotent. */
  @Override
  public void close() {
    client.close();
  }
}
