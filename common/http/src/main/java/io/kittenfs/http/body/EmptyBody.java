package io.kittenfs.http.body;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.http.Exchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** Checks requests for routes that read no body. */
public final class EmptyBody {
  private static final Set<String> EMPTY_DOCUMENTS = Set.of("", "{}", "null");

  /**
   * The longest body, in bytes, that is read to check whether it stands for no content, as {@code
   * null} does.
   */
  private static final int MAX_EMPTY_DOCUMENT_BYTES = 8;

  private EmptyBody() {}

  /**
   * Refuses a body that has content. Many clients send an empty one, {@code {}} or {@code null} in
   * place of none.
   *
   * @param mayWait whether to wait for a body of unknown length, to see whether it is empty; false
   *     where any client could make all threads wait
   */
  public static void require(Exchange exchange, boolean mayWait) throws IOException {
    boolean isChunked = exchange.header("Transfer-Encoding").isPresent();
    long length = exchange.contentLength();
    boolean isRead = mayWait && (isChunked || (length > 0 && length <= MAX_EMPTY_DOCUMENT_BYTES));
    if (isRead
        ? !isEmptyDocument(exchange.body().readNBytes(MAX_EMPTY_DOCUMENT_BYTES + 1))
        : length > 0) {
      throw invalid(
          "This route accepts no body. Put parameters into the query, such as ?name=value. Nothing"
              + " was changed.");
    }
  }

  private static boolean isEmptyDocument(byte[] body) {
    return EMPTY_DOCUMENTS.contains(new String(body, StandardCharsets.ISO_8859_1).strip());
  }
}
