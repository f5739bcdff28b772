package io.registrar.record;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * [For embedders] What a {@link Registry} and an operation's {@code RegistryEdit} can both do, so
 * that a query is written once. Records come in the order of their ids' bytes, and streams are read
 * lazily.
 *
 * <pre>{@code
 * static <X extends Exception> boolean isBusy(RegistryView<X> view, String worker) throws X {
 *   return view.get(Lease.TYPE, worker).isPresent();
 * }
 * }</pre>
 *
 * @param <X> what {@link #get} throws
 * @since 2.0.0
 */
public interface RegistryView<X extends Exception> {
  /**
   * The record of this type and id.
   *
   * @throws X if the id is malformed: a {@code Refusal} in an operation, and otherwise an {@link
   *     IllegalArgumentException}
   */
  <V> Optional<V> get(RecordType<V> type, String id) throws X;

  /** All records of a type. */
  <V> Stream<V> all(RecordType<V> type);

  /**
   * The records of a type whose ids come after this text. With the last id of one page, the next
   * page.
   */
  <V> Stream<V> after(RecordType<V> type, String id);

  /** The records of a type whose ids begin with this text. */
  <V> Stream<V> withPrefix(RecordType<V> type, String prefix);

  /** The records that have this key in an index. */
  <V> List<V> lookUp(RecordIndex<V> index, String key);

  /** How many records of a type there are. */
  int count(RecordType<?> type);
}
