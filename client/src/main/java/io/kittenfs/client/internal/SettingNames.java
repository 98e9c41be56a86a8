package io.kittenfs.client.internal;

import java.util.function.Function;
import javax.net.ssl.SSLHandshakeException;

/**
 * What messages call the settings of a client, so that their remedies fit its user.
 *
 * @param untrusted says what is wrong with the certificate of a node, and what to do
 */
public record SettingNames(
    String url, String token, Function<SSLHandshakeException, String> untrusted) {}
