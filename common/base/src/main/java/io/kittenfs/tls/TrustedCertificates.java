package io.kittenfs.tls;

import com.google.common.base.Suppliers;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedTrustManager;
import nl.altindag.ssl.util.TrustManagerUtils;

/**
 * The certificates that a node trusts: its authorities, and its own. The master and the worker of
 * one machine call each other with its own certificate, whoever has signed it. Thread-safe.
 */
final class TrustedCertificates {
  /** Trusts nobody until the authorities are set. Lazy, for nodes without TLS. */
  private final Supplier<X509ExtendedTrustManager> manager =
      Suppliers.memoize(
          () ->
              TrustManagerUtils.createSwappableTrustManager(
                  TrustManagerUtils.createDummyTrustManager()));

  private List<X509Certificate> authorities = List.of();
  private List<X509Certificate> own = List.of();

  /** Follows all later changes. */
  X509ExtendedTrustManager manager() {
    return manager.get();
  }

  synchronized List<X509Certificate> authorities() {
    return authorities;
  }

  synchronized void setAuthorities(X509ExtendedTrustManager source) {
    authorities = List.of(source.getAcceptedIssuers());
    update();
  }

  synchronized void setOwn(X509Certificate certificate) {
    own = List.of(certificate);
    update();
  }

  /** One manager for all, so that a refusal has its usual cause. */
  private void update() {
    List<X509Certificate> all = new ArrayList<>(authorities);
    all.addAll(own);
    TrustManagerUtils.swapTrustManager(manager(), TrustManagerUtils.createTrustManager(all));
  }
}
