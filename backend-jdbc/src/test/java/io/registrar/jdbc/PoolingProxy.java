package io.registrar.jdbc;

import io.registrar.fixture.relay.Relay;
import io.registrar.internal.base.thread.Daemons;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;

/**
 * A small pooler: clients log in to the server themselves, and are then given its sessions as the
 * mode says. It invents the process that it names to a client, as poolers do.
 */
public final class PoolingProxy implements AutoCloseable {
  private static final int NO_TLS = 80877103;
  private static final int NO_GSS = 80877104;

  private final Mode mode;
  private final Relay relay;
  private final BlockingDeque<Session> idle = new LinkedBlockingDeque<>();

  /** For how long a client keeps a session of the server. */
  public enum Mode {
    SESSION,
    TRANSACTION
  }

  public PoolingProxy(InetSocketAddress server, Mode mode) throws IOException {
    this.mode = mode;
    relay = new Relay(server, this::carry);
  }

  public InetSocketAddress address() {
    return relay.address();
  }

  private void carry(Socket client, Socket server) throws IOException, InterruptedException {
    DataInputStream in = new DataInputStream(client.getInputStream());
    DataOutputStream out = new DataOutputStream(client.getOutputStream());
    Session own = new Session(server);
    logIn(in, out, own);
    if (mode == Mode.SESSION) {
      Daemons.start("relay-answers", () -> answers(own, out));
      while (own.send(Message.read(in))) {}
    } else {
      idle.addFirst(own);
      while (transaction(in, out)) {}
    }
  }

  private static void logIn(DataInputStream in, DataOutputStream out, Session session)
      throws IOException {
    int length = in.readInt();
    int code = in.readInt();
    while (code == NO_TLS || code == NO_GSS) {
      out.writeByte('N');
      out.flush();
      length = in.readInt();
      code = in.readInt();
    }
    session.out.writeInt(length);
    session.out.writeInt(code);
    session.out.write(in.readNBytes(length - 8));
    session.out.flush();
    for (Message said = session.read(); ; said = session.read()) {
      if (said.type == 'K') {
        said.body[3] ^= 1; // the last byte of the process id
      }
      said.write(out);
      if (said.type == 'Z') {
        return;
      }
      // Requests for a password, and its verification: all but "it is well" and its last words.
      if (said.type == 'R' && said.body[3] != 0 && said.body[3] != 12) {
        session.send(Message.read(in));
      }
    }
  }

  private static void answers(Session session, DataOutputStream out) {
    try (session.socket) {
      while (true) {
        session.read().write(out);
      }
    } catch (IOException ended) {
      return; // one of both has hung up
    }
  }

  /** Lends the session that was given back last, until its transaction is over. */
  private boolean transaction(DataInputStream in, DataOutputStream out)
      throws IOException, InterruptedException {
    Message asked = Message.read(in);
    Session session = idle.takeFirst();
    try {
      while (asked.type != 'X') {
        session.send(asked);
        if (asked.type == 'S' || asked.type == 'Q') {
          Message said = session.read();
          while (said.type != 'Z') {
            said.write(out);
            said = session.read();
          }
          said.write(out);
          if (said.body[0] == 'I') {
            return true;
          }
        }
        asked = Message.read(in);
      }
      return false;
    } finally {
      idle.addFirst(session);
    }
  }

  @Override
  public void close() throws IOException {
    relay.close();
  }

  /** One of the server's. */
  private static final class Session {
    final Socket socket;
    final DataInputStream in;
    final DataOutputStream out;

    Session(Socket socket) throws IOException {
      this.socket = socket;
      in = new DataInputStream(socket.getInputStream());
      out = new DataOutputStream(socket.getOutputStream());
    }

    /** False if it was the last, for the client takes its leave. */
    boolean send(Message message) throws IOException {
      message.write(out);
      return message.type != 'X';
    }

    Message read() throws IOException {
      return Message.read(in);
    }
  }

  /** A message of PostgreSQL's protocol, either way. */
  private record Message(int type, byte[] body) {
    static Message read(DataInputStream in) throws IOException {
      int type = in.readUnsignedByte();
      return new Message(type, in.readNBytes(in.readInt() - 4));
    }

    void write(DataOutputStream to) throws IOException {
      byte[] all = new byte[5 + body.length];
      java.nio.ByteBuffer.wrap(all).put((byte) type).putInt(body.length + 4).put(body);
      to.write(all);
      to.flush();
    }
  }
}
