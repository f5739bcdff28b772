package io.registrar.internal.base.message;

import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a chain of causes says. Libraries often wrap the one exception that names the fault. */
public final class Causes {
  /** A chain can be a circle. */
  private static final int DEEPEST = 20;

  private Causes() {}

  /** The failure and its causes, from the outermost. */
  public static Stream<Throwable> of(@Nullable Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(DEEPEST);
  }

  /** The innermost cause of this type. */
  public static <T> Optional<T> find(@Nullable Throwable failure, Class<T> type) {
    return of(failure).filter(type::isInstance).map(type::cast).reduce((outer, inner) -> inner);
  }

  /** The failure's message, or its class and root cause if it has none. */
  public static String message(Throwable failure) {
    String message = failure.getMessage();
    if (failure instanceof AccessDeniedException denied && denied.getReason() == null) {
      return message + ": access denied"; // its message is only the path
    }
    return message == null ? describe(failure) : message;
  }

  /** The failure's message, followed by its root cause if the message does not have that. */
  public static String describe(Throwable failure) {
    String message = Objects.requireNonNullElse(failure.getMessage(), name(failure)).strip();
    Throwable root = find(failure, Throwable.class).orElse(failure);
    String detail = root.getMessage() == null ? "" : message(root).strip();
    // The message of an UnknownHostException is only the host's name.
    boolean said = !detail.isEmpty() && !(root instanceof UnknownHostException);
    if (message.contains(name(root)) || (said && message.contains(detail))) {
      return message;
    }
    String cause = detail.isEmpty() ? name(root) : name(root) + ": " + detail;
    return root == failure ? cause : message + " [" + cause + "]";
  }

  private static String name(Throwable failure) {
    return failure.getClass().getSimpleName();
  }
}
