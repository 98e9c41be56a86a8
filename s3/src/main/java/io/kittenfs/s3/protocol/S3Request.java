package io.kittenfs.s3.protocol;

import io.kittenfs.http.Exchange;
import io.kittenfs.http.ForwardingExchange;
import io.kittenfs.model.VersionId;
import java.util.Optional;

/** A request of S3, parsed once. Used by one thread at a time. */
public final class S3Request extends ForwardingExchange {
  private final Parameters parameters;
  private final RequestFields fields;
  private Signer signer = Signer.NOBODY;
  private Optional<VersionId> importedVersion = Optional.empty();

  public S3Request(Exchange exchange) {
    super(exchange);
    this.parameters = Parameters.of(exchange);
    this.fields = new RequestFields(exchange, parameters);
  }

  /** A further attempt at a request, with the same signer. */
  public S3Request(Exchange exchange, S3Request first) {
    super(exchange);
    this.parameters = first.parameters;
    this.fields = first.fields;
    this.signer = first.signer;
  }

  public Parameters parameters() {
    return parameters;
  }

  public RequestFields fields() {
    return fields;
  }

  /** The signer of this request; {@link Signer#NOBODY} until the signature is checked. */
  public Signer signer() {
    return signer;
  }

  public void setSigner(Signer verifiedSigner) {
    signer = verifiedSigner;
  }

  /** Whether the method of this request may change something. */
  public boolean isChange() {
    return !method().equals("GET") && !method().equals("HEAD");
  }

  /** The version that the request names by an id from MinIO, once that id has been looked up. */
  public Optional<VersionId> importedVersion() {
    return importedVersion;
  }

  public void setImportedVersion(Optional<VersionId> id) {
    importedVersion = id;
  }
}
