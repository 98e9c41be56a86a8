package io.kittenfs.client;

/** The cluster has refused a request, or has not answered it. The message names the remedy. */
public class KittenClientException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The {@link #code} of a request without a usable answer. */
  public static final int NO_ANSWER = 0;

  private final int code;
  private final boolean mayHaveWritten;

  /** Creates a failure with these properties. */
  public KittenClientException(String message, int code, boolean mayHaveWritten) {
    super(message);
    this.code = code;
    this.mayHaveWritten = mayHaveWritten;
  }

  /** The HTTP status, such as 412 for a failed condition, or {@link #NO_ANSWER}. */
  public final int code() {
    return code;
  }

  /**
   * Whether the write may have taken effect, or may still do so. If not, it has changed nothing.
   */
  public final boolean mayHaveWritten() {
    return mayHaveWritten;
  }
}
