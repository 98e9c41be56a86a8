package io.kittenfs.cluster;

import io.kittenfs.http.request.Conditions;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.IdempotencyKey;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.ValueSource;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.event.EventType;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.ValuePart;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The requests by which the operations of {@link KeyOperations} reach another node. */
final class KvRequests {
  private KvRequests() {}

  static KvRequest get(Key key, ReadOptions options) {
    Map<String, String> headers = new LinkedHashMap<>();
    options.ifMatch().ifPresent(tags -> headers.put("If-Match", tags.text()));
    options.ifNoneMatch().ifPresent(tags -> headers.put("If-None-Match", tags.text()));
    options
        .ifModifiedSince()
        .ifPresent(time -> headers.put("If-Modified-Since", Conditions.httpDate(time)));
    options
        .ifUnmodifiedSince()
        .ifPresent(time -> headers.put("If-Unmodified-Since", Conditions.httpDate(time)));
    options.range().ifPresent(range -> headers.put("Range", range));
    options.ifRange().ifPresent(tag -> headers.put("If-Range", tag));
    if (options.source() == ReadSource.Current.UNLESS_LARGE) {
      headers.put(KvProtocol.OMIT_LARGE_VALUE_HEADER, "true");
    }
    if (options.source() instanceof ReadSource.Version version) {
      Map<String, String> parameters = new HashMap<>(parameters(version.id()));
      parameters.put(KvProtocol.UNDO_PARAMETER, Boolean.toString(version.withUndo()));
      String route =
          version.id().filter(id -> !id.isNull()).isPresent()
              ? KvProtocol.LOCAL_VERSIONS_ROUTE
              : KvProtocol.VALUES_ROUTE;
      return new KvRequest(
          options.wantsContent() ? "GET" : "HEAD",
          route,
          key,
          parameters,
          List.copyOf(headers.entrySet()),
          Optional.empty());
    }
    return new KvRequest(
        options.wantsContent() ? "GET" : "HEAD",
        options.source() instanceof ReadSource.Held
            ? KvProtocol.HELD_VALUES_ROUTE
            : KvProtocol.VALUES_ROUTE,
        key,
        options.source() instanceof ReadSource.Stale stale
            ? Map.of(
                KvProtocol.CONSISTENCY_PARAMETER,
                KvProtocol.STALE_CONSISTENCY,
                KvProtocol.MAX_STALE_PARAMETER,
                Long.toString(stale.maxAge().toMillis()))
            : Map.of(),
        List.copyOf(headers.entrySet()),
        Optional.empty());
  }

  /** A PUT without a body, for a caller that sends the body separately. */
  static KvRequest put(Key key, PutOptions options) {
    return request("PUT", key, parameters(options), headers(options));
  }

  static KvRequest put(Key key, PutOptions options, ReplayableBody body) {
    Map<String, String> headers = headers(options);
    if (body.source().orElse(null) instanceof ValueSource.Relayed kept) {
      headers.put(KvProtocol.RELAYED_HEADER, kept.worker() + "/" + kept.name());
    }
    return request("PUT", key, parameters(options), headers).withBody(body);
  }

  static KvRequest copy(Key key, PutOptions options, ValueSource.Copied source) {
    return new KvRequest(
        "PUT",
        KvProtocol.COPIES_ROUTE,
        key,
        parameters(options),
        List.copyOf(headers(options).entrySet()),
        Optional.of(new BuildRequest(source)));
  }

  static KvRequest join(Key key, PutOptions options, List<ValuePart> parts) {
    Map<String, String> parameters = parameters(options);
    parameters.put(KvProtocol.JOIN_PARTS_PARAMETER, "true");
    return request("PUT", key, parameters, headers(options)).withBody(new BuildRequest(parts));
  }

  /** One request for all the calls, routed to the owner of the first call's key. */
  static KvRequest runAll(List<KeyCall> calls) {
    byte[] json = KeyCallsJson.writeCalls(calls);
    ReplayableBody body =
        new ReplayableBody() {
          @Override
          public long contentLength() {
            return json.length;
          }

          /* Waiting for 100 Continue would cost another round trip. */
          @Override
          public boolean expectContinue() {
            return false;
          }

          @Override
          public void writeTo(OutputStream out) throws IOException {
            out.write(json);
          }
        };
    return new KvRequest(
        "POST",
        KvProtocol.MANY_VALUES_ROUTE,
        calls.get(0).key(),
        Map.of(),
        List.of(),
        Optional.of(body));
  }

  /** One request for the puts of different clients; see {@link SharedPuts}. */
  static KvRequest sharedPuts(List<KeyCall> puts) {
    return runAll(puts).withParameters(Map.of(KvProtocol.SHARED_PARAMETER, "true"));
  }

  private static Map<String, String> parameters(Optional<VersionId> id) {
    return id.map(it -> Map.of(KvProtocol.VERSION_PARAMETER, it.text())).orElse(Map.of());
  }

  private static KvRequest request(
      String method, Key key, Map<String, String> parameters, Map<String, String> headers) {
    return KvRequest.of(method, key, parameters, List.copyOf(headers.entrySet()));
  }

  private static Map<String, String> parameters(ChangeOptions options) {
    return options.holds() ? Map.of(KvProtocol.HOLD_PARAMETER, "true") : Map.of();
  }

  private static Map<String, String> parameters(PutOptions options) {
    Map<String, String> parameters = new HashMap<>(parameters(options.change()));
    options.ttl().ifPresent(ttl -> parameters.put(KvProtocol.TTL_PARAMETER, text(ttl)));
    parameters.putAll(options.times().parameters());
    if (options.overdraws()) {
      parameters.put(KvProtocol.OVERDRAW_PARAMETER, "true");
    }
    return parameters;
  }

  /**
   * Formats a time to live in seconds if possible, because the receiver accepts at most nine
   * digits.
   */
  private static String text(Duration ttl) {
    return ttl.toMillisPart() == 0 ? Long.toString(ttl.toSeconds()) : ttl.toMillis() + "ms";
  }

  private static Map<String, String> headers(PutOptions options) {
    Map<String, String> headers = headers(options.change());
    headers.putAll(options.fields().values());
    if (!options.isForm()
        && options.fields().contentType().filter(MediaTypes::isForm).isPresent()) {
      headers.put(KvProtocol.RAW_BODY_HEADER, "raw");
    }
    headers.putAll(options.digests().headers());
    if (options.wantsMd5()) {
      headers.put(RepresentationFields.MD5, "wanted");
    }
    return headers;
  }

  private static Map<String, String> headers(ChangeOptions options) {
    Map<String, String> headers = new LinkedHashMap<>();
    if (options.condition() instanceof Precondition.Absent) {
      headers.put("If-None-Match", "*");
    } else if (options.condition() instanceof Precondition.Present) {
      headers.put("If-Match", "*");
    } else if (options.condition() instanceof Precondition.Matches matches) {
      headers.put("If-Match", String.join(", ", matches.etags()));
    }
    options
        .idempotencyKey()
        .ifPresent(key -> headers.put(KvProtocol.IDEMPOTENCY_KEY_HEADER, key.text()));
    options
        .idempotencyKey()
        .flatMap(IdempotencyKey::fingerprint)
        .ifPresent(text -> headers.put(KvProtocol.REQUEST_FINGERPRINT_HEADER, text));
    if (!options.author().isEmpty()) {
      headers.put(KvProtocol.AUTHOR_HEADER, options.author());
    }
    if (options.event() != EventType.PUT) {
      headers.put(KvProtocol.EVENT_TYPE_HEADER, options.event().name());
    }
    return headers;
  }
}
