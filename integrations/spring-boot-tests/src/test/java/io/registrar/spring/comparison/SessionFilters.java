package io.registrar.spring.comparison;

import static java.util.Objects.requireNonNull;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The filters on both sides of Spring Session's, for all instances of the {@link SessionShop}. */
final class SessionFilters {
  /** What becomes of the answer once the leader has saved the session. */
  enum Fate {
    WHOLE,
    FLUSHED,
    LOST,
    BROKEN,
    BROKEN_STREAM
  }

  /** What a filter does where the request arrives. Each then reads the user after the chain. */
  enum Habit {
    LOADS,
    CHECKS_THE_ID,
    FLUSHES,
    TURNS_INTO_POST,
    DISPATCHES,
    WRITES,
    CREATES,
    SHOWS_CERTIFICATE
  }

  /** One request, and what the instance at which it arrived has done in each of its dispatches. */
  record Visit(
      Fate fate, Habit habit, Runnable disconnect, List<String> users, List<DispatcherType> ended) {
    Visit(Fate fate, Habit habit, Runnable disconnect) {
      this(fate, habit, disconnect, new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
    }
  }

  private final Map<String, Visit> visits = new ConcurrentHashMap<>();

  /** Returns the value for the request's header {@code Visit}. */
  String expect(Visit visit) {
    String number = Integer.toString(visits.size());
    visits.put(number, visit);
    return number;
  }

  void outside(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    Visit visit = visitOf(request);
    DispatcherType dispatch = request.getDispatcherType();
    if (!wasForwarded(request)) {
      try {
        chain.doFilter(request, response);
      } finally {
        visit.ended.add(dispatch);
      }
    } else if (dispatch == DispatcherType.REQUEST) {
      chain.doFilter(request, response);
      answer(visit, response);
    }
  }

  private static void answer(Visit visit, ServletResponse response) throws IOException {
    switch (visit.fate) {
      case WHOLE -> {}
      case FLUSHED -> response.flushBuffer();
      case LOST -> visit.disconnect.run();
      case BROKEN, BROKEN_STREAM -> {
        if (visit.fate == Fate.BROKEN) {
          response.setContentLength(100);
        }
        response.getOutputStream().write('x');
        response.flushBuffer();
        throw new IOException("the answer breaks off");
      }
    }
  }

  void inside(ServletRequest given, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    Visit visit = visitOf(given);
    var request = (HttpServletRequest) given;
    ServletRequest passed = visit.habit == Habit.TURNS_INTO_POST ? asPost(request) : request;
    if (wasForwarded(request)) {
      chain.doFilter(passed, response);
    } else if (request.getDispatcherType() != DispatcherType.REQUEST) {
      visit.users.add(userOf(request));
    } else {
      before(visit.habit, request);
      try {
        chain.doFilter(passed, response);
      } finally {
        visit.users.add(userOf(request));
      }
      if (visit.habit == Habit.FLUSHES) {
        response.flushBuffer();
      } else if (visit.habit == Habit.DISPATCHES) {
        request.getAsyncContext().dispatch();
      }
    }
  }

  private static void before(Habit habit, HttpServletRequest request) {
    switch (habit) {
      case LOADS, FLUSHES, TURNS_INTO_POST -> request.getSession(false);
      case CHECKS_THE_ID -> request.isRequestedSessionIdValid();
      case DISPATCHES -> request.startAsync();
      case WRITES -> request.getSession().setAttribute("seen", true);
      case CREATES -> request.getSession().setAttribute("user", "newcomer");
      case SHOWS_CERTIFICATE -> {
        request.getSession().setAttribute("seen", true);
        request.setAttribute("jakarta.servlet.request.X509Certificate", new X509Certificate[0]);
      }
    }
  }

  private static String userOf(HttpServletRequest request) {
    HttpSession session = request.getSession(false);
    return session == null ? "no session" : String.valueOf(session.getAttribute("user"));
  }

  private static HttpServletRequest asPost(HttpServletRequest request) {
    return new HttpServletRequestWrapper(request) {
      @Override
      public String getMethod() {
        return "POST";
      }
    };
  }

  private Visit visitOf(ServletRequest request) {
    return requireNonNull(visits.get(((HttpServletRequest) request).getHeader("Visit")));
  }

  private static boolean wasForwarded(ServletRequest request) {
    return ((HttpServletRequest) request).getHeader("Registrar-Forward") != null;
  }
}
