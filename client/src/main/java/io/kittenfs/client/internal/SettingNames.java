package io.kittenfs.client.internal;

import java.util.function.Function;
import javax.net.ssl.SSLHandshakeException;

/**
 * The names that error messages use for the settings of a client, so that they name what the user
 * can change: a method of the library, or a flag of a command.
 *
 * @param untrusted says what is wrong with the certificate of a node, and what to do
 */
public record SettingNames(
    String url, String token, Function<SSLHandshakeException, String> untrusted) {}
