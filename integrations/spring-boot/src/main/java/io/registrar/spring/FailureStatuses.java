package io.registrar.spring;

import io.registrar.OutcomeUnknownException;
import io.registrar.Refusal;
import io.registrar.RegistrarException;
import io.registrar.spi.MalformedTextException;
import io.registrar.spi.UnavailableException;
import io.registrar.spring.internal.Problem;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;

/** Answers for our failures. It has no order, so the application's own handlers come first. */
final class FailureStatuses implements HandlerExceptionResolver {
  private static final Logger LOG = LoggerFactory.getLogger(FailureStatuses.class);
  private static final int DEEPEST_CAUSE = 16;

  @Override
  public @Nullable ModelAndView resolveException(
      HttpServletRequest request,
      HttpServletResponse response,
      @Nullable Object handler,
      Exception failure) {
    List<Throwable> causes =
        Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
            .limit(DEEPEST_CAUSE)
            .toList();
    Optional<Problem> problem =
        causes.stream()
            .flatMap(cause -> problem(cause).stream())
            .findFirst()
            .or(() -> malformedText(causes));
    if (problem.isEmpty() || response.isCommitted()) {
      return null;
    }
    if (problem.get().status() >= 500) { // the reason may name servers, so only the log gets it
      LOG.warn(
          "{} {} failed: {}", request.getMethod(), request.getRequestURI(), failure.toString());
    }
    try {
      problem.get().send(response);
    } catch (IOException e) {
      LOG.debug("the client has gone", e);
    }
    return new ModelAndView();
  }

  private static Optional<Problem> problem(Throwable failure) {
    if (failure instanceof Refusal refusal) {
      return Optional.of(Problem.refused(status(refusal.cause()), refusal));
    } else if (failure instanceof OutcomeUnknownException) {
      return Optional.of(Problem.UNKNOWN_OUTCOME);
    } else if (failure instanceof RegistrarException || failure instanceof UnavailableException) {
      return Optional.of(
          Problem.unchanged(503, "The records are out of reach for now. Try again."));
    }
    return Optional.empty();
  }

  /** Not behind another of its superclass: that says a stored record has the text, not a client. */
  private static Optional<Problem> malformedText(List<Throwable> causes) {
    return causes.stream()
        .filter(IllegalArgumentException.class::isInstance)
        .findFirst()
        .filter(MalformedTextException.class::isInstance)
        .map(malformed -> Problem.unchanged(400, String.valueOf(malformed.getMessage())));
  }

  private static int status(Refusal.Cause cause) {
    return switch (cause) {
      case INVALID -> 400;
      case FORBIDDEN -> 403;
      case UNKNOWN -> 404;
      case CONFLICT -> 409;
      case LIMIT -> 413;
    };
  }
}
