package io.registrar.internal.base.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.registrar.internal.base.message.Causes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One PEM file, which may hold certificates and a key. It is read once, since it may be a pipe. */
public final class PemReader {
  private static final Pattern KEY =
      Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([^-]*)-----END \\1PRIVATE KEY-----");
  private static final Pattern KEY_BLOCKS =
      Pattern.compile("(?s)-----BEGIN ([A-Z ]*(?:KEY|PARAMETERS))-----.*?-----END \\1-----\\s*");
  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final byte[] VERSION_0 = {2, 1, 0};

  private final Path file;
  private final String text;

  /** Reads the file. */
  public PemReader(Path file) throws IOException {
    this.file = file;
    try {
      this.text = Files.readString(file, ISO_8859_1);
    } catch (NoSuchFileException | AccessDeniedException e) {
      throw e;
    } catch (IOException e) { // such as "Is a directory", which names no file
      throw new IOException("cannot read " + file + ": " + Causes.message(e), e);
    }
  }

  /** The certificates in their order; at least one. */
  public List<X509Certificate> certificates() throws IOException {
    byte[] rest = KEY_BLOCKS.matcher(text).replaceAll("").getBytes(ISO_8859_1);
    try {
      var found =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(rest));
      if (found.isEmpty()) {
        throw new IOException(file + " holds no certificate");
      }
      return found.stream().map(X509Certificate.class::cast).toList();
    } catch (GeneralSecurityException e) {
      throw new IOException(file + " holds no certificates in PEM: " + Causes.message(e), e);
    }
  }

  /** The certificates as a trust store. */
  public KeyStore authorities() throws IOException {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (X509Certificate certificate : certificates()) {
        store.setCertificateEntry("authority-" + store.size(), certificate);
      }
      return store;
    } catch (GeneralSecurityException e) {
      throw new IOException(file + " cannot be used: " + Causes.message(e), e);
    }
  }

  /**
   * The private key, read as one of this public key's algorithm.
   *
   * @throws GeneralSecurityException if it is of another
   */
  PrivateKey key(PublicKey like) throws IOException, GeneralSecurityException {
    Matcher found = KEY.matcher(text);
    if (!found.find()) {
      throw new IOException(
          text.contains("BEGIN ENCRYPTED PRIVATE KEY") || text.contains("4,ENCRYPTED")
              ? "the key in " + file + " is encrypted; decrypt it with 'openssl pkey'"
              : file + " holds no private key in PEM (PKCS #8, PKCS #1 or SEC 1)");
    }
    byte[] der;
    try {
      der = Base64.getMimeDecoder().decode(found.group(2));
    } catch (IllegalArgumentException e) {
      throw new IOException("the key in " + file + " is damaged: " + e.getMessage(), e);
    }
    if (!found.group(1).isEmpty()) {
      // The JDK reads only PKCS #8, which is the older form with its algorithm in front.
      der = der(SEQUENCE, VERSION_0, algorithm(like.getEncoded()), der(OCTET_STRING, der));
    }
    return KeyFactory.getInstance(like.getAlgorithm())
        .generatePrivate(new PKCS8EncodedKeySpec(der));
  }

  /** The first element of an encoded public key. */
  private static byte[] algorithm(byte[] key) {
    int start = 2 + (key[1] < 0 ? key[1] & 0x7f : 0);
    return Arrays.copyOfRange(key, start, start + 2 + (key[start + 1] & 0x7f));
  }

  private static byte[] der(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    int lengthBytes = (BigInteger.valueOf(length).bitLength() + 7) / 8;
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    out.write(length < 0x80 ? length : 0x80 | lengthBytes);
    for (int i = lengthBytes - 1; length >= 0x80 && i >= 0; i--) {
      out.write(length >> 8 * i);
    }
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
