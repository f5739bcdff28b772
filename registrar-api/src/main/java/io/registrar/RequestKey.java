package io.registrar;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.internal.Sha256;
import io.registrar.internal.expiry.Receipt;
import io.registrar.record.JsonCodec;
import io.registrar.record.RecordType;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;

/**
 * [For embedders] Makes an operation take effect once, however often a client repeats its request,
 * and whichever master leads by then.
 *
 * <pre>{@code
 * RequestKey key = RequestKey.of(user, idempotencyKey, request.toString());
 * Job job = registrar.applyAndWait(key.once(Job.class, new SubmitJob(request))).result();
 * }</pre>
 *
 * <p>A receipt with the result commits together with the change, and is kept for at least a day. A
 * repeat changes nothing, and gets that result as {@link Outcome.Unchanged}. A refusal leaves no
 * receipt, so a repeat is decided anew. Immutable.
 */
public final class RequestKey {
  private static final ClassValue<JsonCodec<?>> CODECS =
      new ClassValue<>() {
        @Override
        protected JsonCodec<?> computeValue(Class<?> type) {
          return JsonCodec.of(type);
        }
      };

  private final String id;
  private final String fingerprint;
  private final Duration kept;

  private RequestKey(String id, String fingerprint, Duration kept) {
    this.id = id;
    this.fingerprint = fingerprint;
    this.kept = kept;
  }

  /**
   * The key of one request. The texts may be of any length; only their hashes are stored.
   *
   * @param scope whose key it is, such as the user's name, so that nobody gets another's result
   * @param key what the client sends with each repeat
   * @param fingerprint stands for the content of the request; the same key with another is refused
   *     as a {@link Refusal.Cause#CONFLICT}
   * @throws IllegalArgumentException if the key is empty
   */
  public static RequestKey of(String scope, String key, String fingerprint) {
    if (key.isEmpty()) {
      throw new IllegalArgumentException("a request's key must not be empty");
    }
    return new RequestKey(
        hash(scope.length() + ":" + scope + key), hash(fingerprint), Duration.ofDays(1));
  }

  /**
   * This key, with a receipt that is kept at least so long. A later repeat may take effect again.
   *
   * @throws IllegalArgumentException if that is less than a second
   */
  public RequestKey keptFor(Duration atLeast) {
    if (atLeast.toSeconds() < 1) {
      throw new IllegalArgumentException("a receipt must be kept a second or more; got " + atLeast);
    }
    return new RequestKey(id, fingerprint, atLeast);
  }

  /**
   * The operation under this key.
   *
   * @param resultType a {@code record}, {@code String}, number or the like, which is stored as
   *     JSON; if a result would not come back equal, the operation fails and nothing is changed
   */
  public <R> Operation<R> once(Class<R> resultType, Operation<R> operation) {
    @SuppressWarnings("unchecked") // made for this class
    JsonCodec<R> codec = (JsonCodec<R>) CODECS.get(resultType);
    RecordType<Receipt> receipts = Receipt.TYPE; // loaded here, not on the writer's thread
    long seconds =
        kept.toSeconds() + (kept.getNano() > 0 && kept.toSeconds() < Long.MAX_VALUE ? 1 : 0);
    return edit -> {
      Optional<Receipt> earlier = edit.get(receipts, id);
      if (earlier.isPresent()) {
        return resultIn(earlier.get(), codec);
      }
      R result = Objects.requireNonNull(operation.perform(edit), "the operation returned null");
      byte[] stored = codec.encode(result, null);
      if (!result.equals(codec.decode(stored))) {
        throw new IllegalArgumentException(
            "a repeat would not get the same "
                + resultType.getSimpleName()
                + ", so nothing was changed; return a record of plain values");
      }
      edit.put(
          receipts, new Receipt(id, fingerprint, new String(stored, UTF_8), edit.now(), seconds));
      return result;
    };
  }

  private <R> R resultIn(Receipt receipt, JsonCodec<R> codec) throws Refusal {
    if (!fingerprint.equals(receipt.fingerprint())) {
      throw new Refusal(
          Refusal.Cause.CONFLICT,
          "this key was used for another request; give each request a new key");
    }
    try {
      return codec.decode(receipt.result().getBytes(UTF_8));
    } catch (IllegalArgumentException e) { // its message may quote the result
      throw new Refusal(
          Refusal.Cause.CONFLICT,
          "this request has taken effect before, but its result is of another type than this program expects");
    }
  }

  /** Of the characters themselves, because UTF-8 would make all broken surrogates equal. */
  private static String hash(String text) {
    ByteBuffer bytes = ByteBuffer.allocate(text.length() * Character.BYTES);
    bytes.asCharBuffer().put(text);
    return HexFormat.of().formatHex(Sha256.newDigest().digest(bytes.array()));
  }
}
