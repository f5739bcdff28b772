package io.registrar.spring.internal.forward;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import org.jspecify.annotations.Nullable;

/**
 * The response as a standby's filters see it. After {@link #bypass}, their output is discarded,
 * because the same filters have already processed the response on the leader.
 */
final class StandbyResponse extends HttpServletResponseWrapper {
  private @Nullable PrintWriter writer;
  private boolean bypassed;

  StandbyResponse(HttpServletResponse response) {
    super(response);
  }

  /** The server's own response, which the caller must commit. */
  HttpServletResponse bypass() {
    bypassed = true;
    return (HttpServletResponse) getResponse();
  }

  @Override
  public void sendError(int status) throws IOException {
    if (!bypassed) {
      super.sendError(status);
    }
  }

  @Override
  public void sendError(int status, String message) throws IOException {
    if (!bypassed) {
      super.sendError(status, message);
    }
  }

  @Override
  public void reset() {
    if (!bypassed) {
      super.reset();
      writer = null;
    }
  }

  @Override
  public void resetBuffer() {
    if (!bypassed) {
      super.resetBuffer();
    }
  }

  @Override
  public ServletOutputStream getOutputStream() throws IOException {
    ServletOutputStream server = super.getOutputStream();
    return new ServletOutputStream() {
      private OutputStream target() {
        return bypassed ? nullOutputStream() : server;
      }

      @Override
      public void write(int value) throws IOException {
        target().write(value);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        target().write(bytes, offset, length);
      }

      @Override
      public void flush() throws IOException {
        target().flush();
      }

      @Override
      public void close() throws IOException {
        target().close();
      }

      @Override
      public boolean isReady() {
        return server.isReady();
      }

      @Override
      public void setWriteListener(WriteListener listener) {
        server.setWriteListener(listener);
      }
    };
  }

  @Override
  public PrintWriter getWriter() throws IOException {
    if (writer == null) {
      writer = new PrintWriter(untilBypassed(bypassed ? Writer.nullWriter() : super.getWriter()));
    }
    return writer;
  }

  private Writer untilBypassed(Writer server) {
    return new Writer() {
      private Writer target() {
        return bypassed ? nullWriter() : server;
      }

      @Override
      public void write(char[] text, int offset, int length) throws IOException {
        target().write(text, offset, length);
      }

      @Override
      public void flush() throws IOException {
        target().flush();
      }

      @Override
      public void close() throws IOException {
        target().close();
      }
    };
  }
}
