package io.registrar.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.net.Requests;
import io.registrar.leader.LeaderElector;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/** A web application with the starter's forwarding, one of three on a replicated log. */
record WebInstance(ConfigurableApplicationContext context) implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(1);

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import(Endpoints.class)
  static class Application {
    /** Where Spring Security would be. Like its CSRF filter, it may read a parameter. */
    @Bean
    FilterRegistrationBean<Filter> security() {
      var filter =
          new FilterRegistrationBean<Filter>(
              (request, response, chain) -> {
                HttpServletRequest http = (HttpServletRequest) request;
                String denied = http.getHeader("Deny-At");
                if (http.getHeader("Certificate") != null) {
                  request.setAttribute(
                      "jakarta.servlet.request.X509Certificate", new X509Certificate[1]);
                }
                if (http.getHeader("Csrf") != null) {
                  request.getParameter("_csrf");
                }
                if (Integer.toString(request.getLocalPort()).equals(denied)) {
                  ((HttpServletResponse) response).setStatus(401);
                } else {
                  chain.doFilter(request, response);
                }
              });
      filter.setOrder(-100);
      return filter;
    }
  }

  @RestController
  static class Endpoints {
    final AtomicInteger calls = new AtomicInteger();
    final CountDownLatch entered = new CountDownLatch(1);
    final CountDownLatch released = new CountDownLatch(1);

    @RequestMapping({"/echo", "/local/echo"})
    ResponseEntity<String> echo(HttpServletRequest request) throws IOException {
      return ResponseEntity.status(202)
          .header("Served-By", Integer.toString(request.getLocalPort()))
          .header("Set-Cookie", "a=1", "b=2")
          .body(
              String.join(
                  " ",
                  request.getHeader("Host"),
                  request.getHeader("Authorization"),
                  request.getHeader("X-Forwarded-For"),
                  request.getQueryString(),
                  new String(request.getInputStream().readAllBytes(), UTF_8)));
    }

    @RequestMapping("/form")
    String form(
        @RequestParam List<String> a,
        @RequestParam(required = false) MultipartFile file,
        Registrar registrar)
        throws IOException {
      return a
          + (file == null ? "" : file.getOriginalFilename() + new String(file.getBytes(), UTF_8));
    }

    @PostMapping("/stream")
    String stream(InputStream body) throws IOException {
      body.read();
      entered.countDown();
      try {
        return "whole " + body.readAllBytes().length;
      } catch (IOException e) {
        released.countDown();
        throw e;
      }
    }

    @PostMapping("/mark")
    String mark(HttpServletRequest request) {
      return request.getHeader("Registrar-Forward");
    }

    @PostMapping("/headers")
    void headers(HttpServletResponse response) {
      IntStream.range(0, 150).forEach(n -> response.addIntHeader("Many", n));
    }

    @PostMapping("/late")
    String late(Registrar registrar) throws Exception {
      String result = registrar.applyAndWait(edit -> "committed").result();
      calls.incrementAndGet();
      released.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      return result;
    }

    @PostMapping("/slow")
    Callable<String> slow(Registrar registrar) {
      return () -> {
        calls.incrementAndGet();
        entered.countDown();
        released.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        return registrar.applyAndWait(edit -> "committed").result();
      };
    }
  }

  static String members() {
    return "1@127.0.0.1:"
        + FreePorts.next()
        + ",2@127.0.0.1:"
        + FreePorts.next()
        + ",3@127.0.0.1:"
        + FreePorts.next();
  }

  static WebInstance start(int id, String members, Path work, String... properties) {
    List<String> all =
        new ArrayList<>(
            List.of(
                "--server.address=127.0.0.1",
                "--registrar.forward.enabled=true",
                "--registrar.forward.exempt=/local/**",
                "--registrar.storage=replicated_log",
                "--registrar.work-dir=" + work.resolve("work-" + id),
                "--registrar.options.log-replica-id=" + id,
                // The lead must not move because the machine is busy.
                "--registrar.options.log-election-timeout=4s",
                "--registrar.options.log-members=" + members));
    all.addAll(List.of(properties));
    if (all.stream().noneMatch(one -> one.startsWith("--server.port="))) {
      all.add("--server.port=0");
    }
    return new WebInstance(SpringApplication.run(Application.class, all.toArray(String[]::new)));
  }

  static WebInstance awaitLeader(List<WebInstance> all) {
    await()
        .atMost(PATIENCE)
        .until(() -> all.stream().allMatch(one -> one.elector().health().isInOrder()));
    return await()
        .atMost(PATIENCE)
        .until(
            () -> all.stream().filter(one -> one.elector().registrar().isPresent()).findAny(),
            Optional::isPresent)
        .orElseThrow();
  }

  LeaderElector elector() {
    return context.getBean(LeaderElector.class);
  }

  Endpoints endpoints() {
    return context.getBean(Endpoints.class);
  }

  String port() {
    return context.getEnvironment().getProperty("local.server.port");
  }

  URI at(String path) {
    return URI.create("http://127.0.0.1:" + port() + path);
  }

  HttpResponse<String> post(String path, String body, String... headers) throws Exception {
    return Requests.send("POST", at(path), body, headers);
  }

  @Override
  public void close() {
    context.close();
  }
}
