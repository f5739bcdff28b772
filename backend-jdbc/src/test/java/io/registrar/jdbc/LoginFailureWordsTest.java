package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.postgres.PostgresDialect;
import io.registrar.jdbc.internal.postgres.TableVersion;
import io.registrar.tck.fault.ChildJvm;
import java.io.DataInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** What a failed login is taken for, and what its message says. */
class LoginFailureWordsTest {
  @Test
  void aConnectionThatIsCutAtLoginIsAnOutageInEveryLanguage() throws Exception {
    for (String language : List.of("en", "ru")) {
      try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
          ChildJvm child =
              ChildJvm.start(
                  LogIn.class,
                  Duration.ofMinutes(1),
                  List.of("-Duser.language=" + language),
                  List.of("127.0.0.1:" + server.getLocalPort()))) {
        try (Socket client = server.accept()) {
          DataInputStream in = new DataInputStream(client.getInputStream());
          in.skipNBytes(in.readInt() - Integer.BYTES);
          // AuthenticationSASL, without the list of mechanisms that must follow.
          client.getOutputStream().write(new byte[] {'R', 0, 0, 0, 23, 0, 0, 0, 10});
        }
        assertThat(child.await("kind ")).as(language).contains("OUTAGE 08004");
      }
    }
  }

  @Test
  void theRootCauseIsNamed() {
    var failure =
        new SQLException("The connection attempt failed.", "08001", new UnknownHostException("db"));
    assertThat(SqlFailures.reason(failure)).contains("UnknownHostException: db");
  }

  /** The driver chooses its language once in each process. */
  public static final class LogIn {
    private LogIn() {}

    public static void main(String[] given) {
      String url = "jdbc:postgresql://" + given[0] + "/db?sslmode=disable&user=u&password=p";
      try (Connection connection = new org.postgresql.Driver().connect(url, new Properties())) {
        System.out.println("kind none");
      } catch (SQLException e) {
        System.out.println(
            "kind "
                + new PostgresDialect(url, TableVersion.ALL, Map.of()).kindOf(e)
                + " "
                + e.getSQLState());
      }
    }
  }
}
