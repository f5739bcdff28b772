package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.inject.Guice;
import com.google.inject.Injector;
import io.registrar.admin.internal.AdminPort;
import io.registrar.admin.internal.http.HttpServer;
import io.registrar.admin.internal.route.Extension;
import io.registrar.server.master.flag.FlagReader;
import io.registrar.server.master.flag.MasterFlags;
import io.registrar.spi.StorageCatalog;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URLConnection;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.Test;

class HttpServerTest {
  /** Above the JDK's default backlog of 50, and below the 128 to which older kernels limit it. */
  private static final int WAITING = 120;

  @Test
  void connectionsWaitUntilTheyAreAccepted() throws Exception {
    try (ServerConnector connector = server().connector(new Server(), new HttpConfiguration())) {
      connector.open(); // listens, but accepts nothing
      InetSocketAddress address =
          new InetSocketAddress(connector.getHost(), connector.getLocalPort());
      for (int n = 1; n <= WAITING; n++) {
        try (Socket agent = new Socket()) {
          assertThatCode(() -> agent.connect(address, 10_000))
              .as("connection %d", n)
              .doesNotThrowAnyException();
        }
      }
    }
  }

  @Test
  void answerLargerThanTheCopyBufferIsCompressedAndComplete() throws Exception {
    try (HttpServer server = server()) {
      URLConnection request = server.start().resolve("/openapi.json").toURL().openConnection();
      request.setRequestProperty("Accept-Encoding", "gzip");
      request.setRequestProperty("Connection", "close");
      try (InputStream answer = new GZIPInputStream(request.getInputStream())) {
        assertThat(new ObjectMapper().readTree(answer)).isEqualTo(ApiDescription.DOCUMENT);
      }
    }
  }

  static HttpServer server() throws Exception {
    String[] flags = {"--registry=in_memory", "--ip=127.0.0.1", "--port=0"};
    MasterFlags read =
        new FlagReader(StorageCatalog.discover()).read(flags, Map.of()).orElseThrow();
    Injector injector = Guice.createInjector(new MasterModule(read));
    return injector.getInstance(AdminPort.class).server(injector.getInstance(Extension.class));
  }
}
