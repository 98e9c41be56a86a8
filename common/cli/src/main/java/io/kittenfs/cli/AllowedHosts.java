package io.kittenfs.cli;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.net.InetAddresses;
import java.util.List;

/** Reads the host names of {@code --allowed-host} as people type or paste them. */
public final class AllowedHosts {
  private static final Splitter HOST_SPLITTER =
      Splitter.on(CharMatcher.anyOf(",;\"'").or(CharMatcher.whitespace())).omitEmptyStrings();

  private AllowedHosts() {}

  /** The names in a list, without a comment, and each without a scheme, a port or a path. */
  public static List<String> parse(String text) {
    return HOST_SPLITTER
        .splitToStream(text.replaceAll("(?m)(^|\\s)#.*", " "))
        .map(entry -> entry.replaceFirst("^[A-Za-z]+://", "").replaceFirst("/.*", ""))
        .map(entry -> entry.replaceFirst("^([^:]*|\\[.*]):[0-9]+$", "$1"))
        .toList();
  }

  /** Whether a name or a pattern can stand for anything but loopback. Asks no name server. */
  static boolean isOutsideName(String name) {
    String bare = CharMatcher.anyOf("[]").trimFrom(name);
    return InetAddresses.isInetAddress(bare)
        ? !InetAddresses.forString(bare).isLoopbackAddress()
        : !bare.matches("(?i)(.*[.])?localhost[.]?");
  }
}
