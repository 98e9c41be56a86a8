package io.kittenfs.kv;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.http.request.MultipartValue;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.DigestClaims;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.kv.request.TimeToLive;
import io.kittenfs.kv.request.WriteHeaders;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.wire.KvProtocol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the header fields and parameters of a PUT, and checks them before its body is requested.
 */
final class PutHead {
  /** Several lines of these fields form one list (RFC 9110, section 5.3). */
  private static final Set<String> LIST_VALUED_HEADERS =
      Set.of("Content-Encoding", "Content-Language", "Cache-Control");

  private PutHead() {}

  /**
   * Reads and checks the header fields and parameters.
   *
   * @throws KittenException INVALID_REQUEST when the value could not be stored, whatever the body
   *     contains
   */
  static PutOptions of(Exchange exchange) {
    Optional<String> body = exchange.header(KvProtocol.RAW_BODY_HEADER);
    if (body.isPresent()) {
      if (!body.get().equalsIgnoreCase("raw")) {
        throw invalid(
            "The only value of " + KvProtocol.RAW_BODY_HEADER + " is raw. Nothing was stored.");
      }
      return ofRaw(exchange);
    }
    PutOptions options = of(exchange, false);
    options.fields().contentType().ifPresent(MultipartValue::checkType);
    return options;
  }

  /**
   * Reads the options of a request whose body is the value itself, even if its content type is that
   * of a form.
   */
  static PutOptions ofRaw(Exchange exchange) {
    return of(exchange, true).withDefaultType(MediaTypes.BYTES);
  }

  private static PutOptions of(Exchange exchange, boolean isRaw) {
    requireWholeBody(exchange);
    ChangeOptions change = WriteHeaders.ofPut(exchange);
    RepresentationFields fields = fields(exchange);
    return new PutOptions(
        change,
        fields,
        exchange.header(RepresentationFields.MD5).isPresent(),
        TimeToLive.of(exchange),
        TimeParameters.of(exchange),
        DigestClaims.of(exchange),
        !isRaw && fields.contentType().filter(MediaTypes::isForm).isPresent(),
        exchange.query().flag(KvProtocol.OVERDRAW_PARAMETER));
  }

  private static void requireWholeBody(Exchange exchange) {
    if (KeyCopy.isAskedFor(exchange)) {
      throw invalid(KeyCopy.COPY_FROM_HEADER + " works only with PUT /kv/KEY. Nothing was stored.");
    }
    if (exchange.header("Content-Range").isPresent()) {
      throw invalid(
          "Content-Range is not supported: a value is stored as a whole. Send all of it.");
    }
    if (exchange.header("Content-Length").isEmpty()
        && exchange.header("Transfer-Encoding").isEmpty()) {
      throw invalid("The request has no body. Use -T FILE for a file, -d value=TEXT for text.");
    }
  }

  private static RepresentationFields fields(Exchange exchange) {
    Map<String, String> fields = new LinkedHashMap<>();
    for (String name : RepresentationFields.STORED_FIELD_NAMES) {
      List<String> lines = new ArrayList<>(exchange.headers(name));
      lines.removeIf(String::isBlank);
      if (lines.size() > 1 && !LIST_VALUED_HEADERS.contains(name)) {
        throw invalid("There is more than one " + name + ". Send one; nothing was stored.");
      }
      if (!lines.isEmpty()) {
        fields.put(name, String.join(", ", lines));
      }
    }
    fields.remove(RepresentationFields.MD5);
    return RepresentationFields.checked(fields);
  }
}
