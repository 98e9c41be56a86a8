package io.kittenfs.keys;

/** The reader has the value already, by {@code If-None-Match} or {@code If-Modified-Since}. */
public final class NotModifiedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Validators validators;

  /** Has no stack trace, since nothing has failed. */
  public NotModifiedException(Validators validators) {
    super("not modified", null, false, false);
    this.validators = validators;
  }

  /** The ETag and caching fields of the value, for the 304 response. */
  public Validators validators() {
    return validators;
  }
}
