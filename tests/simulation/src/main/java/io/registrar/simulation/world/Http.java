package io.registrar.simulation.world;

import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/** The JDK's client, as far as the sender of calls uses it. Each request is an {@link Exchange}. */
public final class Http extends HttpClient {
  /** A host's port. It is called on a new thread of that host's process. */
  public interface Server {
    CompletableFuture<byte[]> answer(byte[] request) throws Exception;
  }

  private Http() {}

  public static HttpClient build(HttpClient.Builder settings) {
    return new Http();
  }

  public static void init(
      SSLContext tls, KeyManager[] keys, TrustManager[] trusted, SecureRandom random) {
    // No connection here has TLS, and reading the JVM's authorities is slow.
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, HttpResponse.BodyHandler<T> handler) {
    return new Exchange<>(World.current(), request, handler).begin();
  }

  private static AssertionError unused() {
    return new AssertionError("the sender of calls has not needed this");
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request,
      HttpResponse.BodyHandler<T> handler,
      HttpResponse.PushPromiseHandler<T> pushes) {
    throw unused();
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> handler) {
    throw unused();
  }

  @Override
  public Optional<CookieHandler> cookieHandler() {
    throw unused();
  }

  @Override
  public Optional<Duration> connectTimeout() {
    throw unused();
  }

  @Override
  public Redirect followRedirects() {
    throw unused();
  }

  @Override
  public Optional<ProxySelector> proxy() {
    throw unused();
  }

  @Override
  public SSLContext sslContext() {
    throw unused();
  }

  @Override
  public SSLParameters sslParameters() {
    throw unused();
  }

  @Override
  public Optional<Authenticator> authenticator() {
    throw unused();
  }

  @Override
  public Version version() {
    throw unused();
  }

  @Override
  public Optional<Executor> executor() {
    throw unused();
  }
}
