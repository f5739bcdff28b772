package io.registrar.spring.internal.forward;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A standby's copy of a Spring Session, which its filters can read but which is not saved. Saving
 * it would undo what the leader has changed, such as the new id after a login.
 *
 * <p>Spring Session has no API for this. It keeps the session in a request attribute, and saves
 * what it finds there when the response is committed and when a dispatch ends. {@code
 * ForwardedSessionTest} fails if it changes one of the names used here.
 */
final class DetachedSession {
  private static final String ATTRIBUTE = DetachedSession.class.getName();
  private static final String REPOSITORY = "org.springframework.session.SessionRepository";
  private static final String CURRENT = REPOSITORY + ".CURRENT_SESSION";
  private static final String FILTER =
      "org.springframework.session.web.http.SessionRepositoryFilter";

  private volatile @Nullable Object session;

  private DetachedSession(@Nullable Object session) {
    this.session = session;
  }

  /** Detaches the session for the rest of the request. Does nothing without Spring Session. */
  static void detachFrom(HttpServletRequest filtered) {
    if (filtered.getAttribute(REPOSITORY) == null
        || !(filtered instanceof ServletRequestWrapper outermost)) {
      return;
    }
    // The first access may write to the store, so it must not come after the leader's change.
    if (canLoad(filtered)) {
      filtered.getSession(false);
    }
    var detached = new DetachedSession(filtered.getAttribute(CURRENT));
    filtered.removeAttribute(CURRENT);
    filtered.setAttribute(ATTRIBUTE, detached);

    // A read that a filter has turned into a write has no wrapper of ours below Spring Session's.
    ServletRequestWrapper innermost = outermost;
    while (innermost.getRequest() instanceof ServletRequestWrapper next) {
      innermost = next;
    }
    innermost.setRequest(detached.new Request((HttpServletRequest) innermost.getRequest()));
  }

  /** A failed read leaves no stale copy, and the leader may serve the request all the same. */
  private static boolean canLoad(HttpServletRequest filtered) {
    try {
      filtered.getRequestedSessionId(); // reads and caches the session, without touching it
      return true;
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(DetachedSession.class)
          .debug("forwarding a request whose session cannot be read here", e);
      return false;
    }
  }

  /** Keeps a session detached in a later dispatch, which begins with the server's own request. */
  static ServletRequest keepDetached(ServletRequest dispatched) {
    return dispatched.getAttribute(ATTRIBUTE) instanceof DetachedSession detached
        ? detached.new Request((HttpServletRequest) dispatched)
        : dispatched;
  }

  /**
   * Only the caller tells reading from saving. If {@code getSession} found no attribute either, it
   * would lose a new session, and set the access time of a stale one, which the flush mode {@code
   * immediate} saves at once, with its former id.
   */
  private static boolean isAskedForByGetSession() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames.anyMatch(
                    frame ->
                        frame.getClassName().startsWith(FILTER)
                            && frame.getMethodName().equals("getSession")));
  }

  private final class Request extends HttpServletRequestWrapper {
    Request(HttpServletRequest request) {
      super(request);
    }

    @Override
    public @Nullable Object getAttribute(String name) {
      if (CURRENT.equals(name)) {
        return isAskedForByGetSession() ? session : null;
      }
      return super.getAttribute(name);
    }

    @Override
    public void setAttribute(String name, @Nullable Object value) {
      if (CURRENT.equals(name)) {
        session = value;
      } else {
        super.setAttribute(name, value);
      }
    }

    @Override
    public void removeAttribute(String name) {
      if (CURRENT.equals(name)) {
        session = null;
      } else {
        super.removeAttribute(name);
      }
    }
  }
}
