package io.registrar.spring.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.net.Requests;
import io.registrar.tck.fault.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The admin port's jars change neither an application's web server nor whether it has one. */
class OwnServerOnBootTest {
  private final int adminPort = FreePorts.next();

  @ParameterizedTest(name = "[{0}]")
  @CsvSource({
    "'', none, ''",
    "SPRING_WEB, none, ''",
    "MVC TOMCAT, Tomcat, ''",
    "MVC JETTY NETTY, Jetty, ''",
    "WEBFLUX NETTY, Netty, /greeting"
  })
  void theServerIsTheSameWithAndWithout(String jars, String server, String webSockets)
      throws Exception {
    try (ChildJvm without = start(jars);
        ChildJvm with = start(jars + " ADMIN", "--registrar.admin.port=" + adminPort)) {
      for (ChildJvm application : List.of(without, with)) {
        String port = awaitServer(application, server);
        for (String path : words(webSockets).toList()) {
          assertThat(firstMessage(URI.create("ws://127.0.0.1:" + port + path))).isEqualTo("hello");
        }
      }
      assertThat(Requests.status("GET", URI.create("http://127.0.0.1:" + adminPort + "/metrics")))
          .isEqualTo(200);
    }
  }

  static ChildJvm start(String jars, String... more) throws IOException {
    List<String> classPath = Jars.classPath(words(jars).map(Jars::valueOf).toList());
    List<String> arguments = new ArrayList<>(List.of(String.join(File.pathSeparator, classPath)));
    arguments.add("--registrar.storage=in_memory");
    arguments.add("--server.address=127.0.0.1");
    arguments.add("--server.port=0");
    arguments.addAll(List.of(more));
    return ChildJvm.start(OnClassPath.class, Duration.ofMinutes(3), List.of("-Xmx128m"), arguments);
  }

  /** Returns its port. */
  static String awaitServer(ChildJvm application, String expected) throws Exception {
    List<String> said = words(application.await("runs ")).toList();
    assertThat(said.get(1)).isEqualTo(expected);
    return said.get(2);
  }

  private static String firstMessage(URI address) throws Exception {
    var message = new CompletableFuture<String>();
    var listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
            message.complete(text.toString());
            return message;
          }
        };
    var opening = HttpClient.newHttpClient().newWebSocketBuilder().buildAsync(address, listener);
    return opening.thenCompose(open -> message).get(1, TimeUnit.MINUTES);
  }

  private static Stream<String> words(String text) {
    return Stream.of(text.split(" ")).filter(word -> !word.isEmpty());
  }
}
