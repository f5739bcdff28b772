package io.registrar.spring.comparison;

/** What a proxy says of its client, or a client that poses as a proxy. */
enum ProxyClaims {
  NONE(""),
  FOR("X-Forwarded-For: 203.0.113.7"),
  FOR_IN_TWO_LINES("X-Forwarded-For: 203.0.113.7, 198.51.100.1\nX-Forwarded-For: 198.51.100.2"),
  HOST("X-Forwarded-Host: other.example"),
  PROTO("X-Forwarded-Proto: https"),
  PORT("X-Forwarded-Proto: https\nX-Forwarded-Port: 9443"),
  PREFIX("X-Forwarded-Prefix: /outer"),
  SSL("X-Forwarded-Ssl: on"),
  FORWARDED("Forwarded: for=203.0.113.9;host=other.example;proto=https"),
  FORWARDED_WITHOUT_FOR("Forwarded: host=other.example"),
  ALL(
      """
      X-Forwarded-For: 203.0.113.7
      X-Forwarded-Host: other.example
      X-Forwarded-Proto: https
      X-Forwarded-Port: 9443
      X-Forwarded-Prefix: /outer""");

  final String lines;

  ProxyClaims(String lines) {
    this.lines = lines;
  }
}
