package io.kittenfs.model.cluster;

import io.kittenfs.error.KittenException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URL of a node: {@code http://host:port}, or {@code https://host:port} with TLS, nothing else.
 * Every text that names a node by its host and port is made here. Host names of containers may
 * contain underscores, which {@link java.net.URI} does not accept in hosts. Immutable.
 *
 * @param scheme whether the node speaks TLS
 * @param host lower case; an IPv6 address is in brackets, also when it was given without
 * @param port from 1 to 65,535
 */
public record NodeUrl(Scheme scheme, String host, int port) {
  private static final Pattern URL_PATTERN =
      Pattern.compile(
          "(https?)://([a-z0-9_](?:[a-z0-9._-]{0,252})|\\[[0-9a-f:.]{2,45}])(?::([0-9]{1,5}))?/?");

  /** How a node speaks HTTP. */
  public enum Scheme {
    /** Without TLS. */
    HTTP,
    /** Over TLS. */
    HTTPS;

    /** As it appears in a URL. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Puts an IPv6 address into brackets. */
  public NodeUrl {
    boolean isBare = host.indexOf(':') >= 0 && !host.startsWith("[");
    host = isBare ? "[" + host + "]" : host;
  }

  /** The URL of a node without TLS. */
  public NodeUrl(String host, int port) {
    this(Scheme.HTTP, host, port);
  }

  /**
   * Reads a URL.
   *
   * @throws KittenException INVALID_REQUEST when it is missing or anything but http or https, a
   *     host and a port
   */
  public static NodeUrl parse(String url) {
    if (url == null || url.isBlank()) {
      throw invalid("The url is missing.");
    }
    Matcher matcher = URL_PATTERN.matcher(url.strip().toLowerCase(Locale.ROOT));
    if (!matcher.matches()) {
      throw invalid("The url is not that of a server.");
    }
    if (matcher.group(3) == null) {
      throw invalid("The url names no port.");
    }
    int port = Integer.parseInt(matcher.group(3));
    if (port < 1 || port > 65_535) {
      throw invalid("The port of the url is not between 1 and 65535.");
    }
    return new NodeUrl(
        Scheme.valueOf(matcher.group(1).toUpperCase(Locale.ROOT)), matcher.group(2), port);
  }

  private static KittenException invalid(String problem) {
    return KittenException.invalid(
        problem + " Give url=http://host:port, such as url=http://127.0.0.1:3001.");
  }

  /** {@code http://host:port}, without a slash at the end. */
  @Override
  public String toString() {
    return scheme + "://" + host + ":" + port;
  }
}
