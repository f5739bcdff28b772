package io.registrar.spring.comparison;

import org.apache.coyote.http11.Http11NioProtocol;

/**
 * Tomcat's connector without its asynchronous parser of HTTP/2, which now and then takes bytes of a
 * body for the head of a frame. Public, because Tomcat creates it by its name.
 */
public final class BlockingProtocol extends Http11NioProtocol {
  public BlockingProtocol() {
    getEndpoint().setUseAsyncIO(false);
  }
}
