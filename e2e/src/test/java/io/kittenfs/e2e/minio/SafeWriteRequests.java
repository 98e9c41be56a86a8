package io.kittenfs.e2e.minio;

import io.kittenfs.fixture.Choices;
import io.kittenfs.http.Reply;
import io.kittenfs.s3.Operation;
import io.kittenfs.simulation.checks.S3Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Random requests about one key of the bucket {@code vault}, for each route that changes something
 * and each such operation of S3.
 */
final class SafeWriteRequests {
  /** The target of the upload that another token has begun. */
  static final String UPLOADED = "vault/uploaded";

  private static final List<String> USUAL =
      List.of("PUT /kv/{key}", "DELETE /kv/{key}", "POST /kv:batch", "POST /kv:sign");

  private final Map<String, Supplier<Reply>> all = new LinkedHashMap<>();
  private final Choices choices;
  private final SigningClient client;
  private final String key;
  private final String value;
  private final String upload;

  /**
   * @param upload the id of the upload of {@link #UPLOADED}
   */
  SafeWriteRequests(
      Choices choices, SigningClient client, String key, String value, String upload) {
    this.choices = choices;
    this.client = client;
    this.key = key;
    this.value = value;
    this.upload = upload;
    addRoutes();
    addOperations();
  }

  /** The routes, such as {@code PUT /kv/{key}}, and the operations, such as {@code UPLOAD_PART}. */
  Set<String> names() {
    return all.keySet();
  }

  /** Sends one request, or the few that belong together. Returns what it was, for a report. */
  String sendAny() {
    List<String> names = choices.nextBoolean() ? USUAL : List.copyOf(names());
    String name = names.get(choices.nextInt(names.size()));
    Reply reply = all.get(name).get();
    return "%s, %s, %.12s: %d".formatted(name, key, value, reply.status());
  }

  private void addRoutes() {
    all.put("PUT /kv/{key}", this::put);
    all.put("DELETE /kv/{key}", () -> send("DELETE", "/kv/" + anyKey() + "?" + deletion()));
    all.put(
        "DELETE /kv",
        () ->
            send(
                "DELETE",
                choices.of(
                        "/kv?key=" + anyKey(),
                        "/kv?exact&prefix=" + anyKey(),
                        "/kv?exact&prefix=" + choices.of("", ".s3/", "vault/"),
                        "/kv?prefix=vault/&since=1h")
                    + "&"
                    + deletion()));
    all.put("POST /kv:batch", () -> client.basic("POST", "/kv:batch", line() + "\n" + line()));
    all.put("POST /kv:move", this::move);
    all.put("POST /kv:sign", this::signed);
    all.put("POST /tokens/links", this::changeThroughLink);
    all.put(
        "DELETE /tokens/links/{id}",
        () -> send("DELETE", "/tokens/links/" + link().json().path("id").asText()));
    all.put("PATCH /kv/{key}", () -> send("PATCH", "/kv/" + key + "?ttl=" + ttl()));
    all.put("LOCK /kv/{key}", () -> send(choices.of("LOCK", "UNLOCK"), "/kv/" + key));
    all.put("POST /kv:undo/{key}", () -> send("POST", "/kv:undo/" + key));
    all.put("POST /kv:undo", () -> send("POST", "/kv:undo?replaced&prefix=vault/"));
    all.put(
        "POST /kv:buckets/{name}",
        () -> send("POST", "/kv:buckets/" + choices.of("empty", "other?quota_bytes=0")));
    all.put(
        "DELETE /kv:buckets/{name}",
        () -> send("DELETE", "/kv:buckets/" + choices.of("vault", "empty")));
    all.put("DELETE /kv:versions", () -> send("DELETE", "/kv:versions?prefix=vault/"));
    all.put("DELETE /kv:versions/{key}", () -> send("DELETE", "/kv:versions/" + key));
  }

  private void addOperations() {
    String path = "/" + key;
    String object = key.substring("vault/".length());
    String ofAnother = "/" + UPLOADED + "?uploadId=" + upload;
    String source = "x-amz-copy-source: " + choices.of(key, "vault/0");
    all.put("PUT_OBJECT", () -> client.s3("PUT", path, value));
    all.put("a form", () -> ChangingRequests.inForm(client, object, value));
    all.put(
        "COPY_OBJECT",
        () ->
            client.s3(
                "PUT",
                path,
                "",
                source,
                "x-amz-" + choices.of("metadata", "tagging") + "-directive: REPLACE"));
    all.put("DELETE_OBJECT", () -> client.s3("DELETE", path, ""));
    all.put(
        "DELETE_OBJECTS",
        () ->
            client.s3(
                "POST",
                "/vault?delete",
                "<Delete><Object><Key>" + object + "</Key></Object></Delete>"));
    all.put("CREATE_MULTIPART_UPLOAD", () -> ChangingRequests.inParts(client, path, value));
    all.put(
        "UPLOAD_PART",
        () ->
            choices.nextBoolean()
                ? client.s3("PUT", ofAnother + "&partNumber=1", value)
                : client.s3("PUT", ofAnother + "&partNumber=1", "", source));
    all.put(
        "COMPLETE_MULTIPART_UPLOAD",
        () ->
            client.s3(
                "POST",
                ofAnother,
                SigningClient.completion(client.s3("PUT", ofAnother + "&partNumber=1", value))));
    all.put("ABORT_MULTIPART_UPLOAD", () -> client.s3("DELETE", ofAnother, ""));

    all.put("CREATE_BUCKET", () -> client.s3("PUT", "/" + choices.of("vault", "empty"), ""));
    all.put("DELETE_BUCKET", () -> client.s3("DELETE", "/" + choices.of("vault", "empty"), ""));
    for (Operation operation : Operation.values()) {
      if (!Set.of("GET", "HEAD").contains(operation.method())) {
        all.putIfAbsent(
            operation.name(),
            () -> {
              S3Sample sample =
                  S3Sample.of(operation, new S3Sample.Subject(key, client.clock().instant()));
              return client.s3(
                  sample.method(), sample.target(), sample.body(), sample.headerLines());
            });
      }
    }
  }

  private Reply send(String method, String target) {
    return client.basic(method, target, "");
  }

  /** Mostly the key; otherwise one that describes the upload, or marks it as complete. */
  private String anyKey() {
    return choices.nextInt(12) > 0 ? key : choices.of(".s3/", ".s3/done/") + upload;
  }

  private String valueOf(String chosen) {
    return chosen.equals(key) ? value : "\"abc\"" + UPLOADED;
  }

  private Reply put() {
    String chosen = anyKey();
    String target = "/kv/" + chosen + "?" + times();
    return switch (choices.nextInt(6)) {
      case 0 -> client.basic("PUT", target, "", "Kitten-Copy-From: " + choices.of(key, "vault/0"));
      case 1 ->
          client.basic("PUT", target, valueOf(chosen), "Idempotency-Key: " + choices.nextLong());
      case 2 -> client.basic("PUT", target, valueOf(chosen), "If-None-Match: *");
      default -> client.basic("PUT", target, valueOf(chosen));
    };
  }

  private Reply move() {
    String from = choices.of(key, "vault/0");
    return client.basic(
        "POST",
        "/kv:move?replace=*&key=%s&to=%s%s"
            .formatted(
                from,
                from.equals(key) ? "vault/0" : key,
                choices.of("", "&back", "&restore", "&modified_at=2001-01-01T00:00:00Z")),
        "",
        "If-Match: " + send("HEAD", "/kv/" + from).header("ETag"));
  }

  private Reply signed() {
    String chosen = anyKey();
    return choices.nextBoolean()
        ? client
            .client()
            .sendText(
                "PUT",
                ChangingRequests.signed(client, "PUT", chosen) + "&" + times(),
                valueOf(chosen))
        : client
            .client()
            .send("DELETE", ChangingRequests.signed(client, "DELETE", chosen) + "&" + deletion());
  }

  private Reply link() {
    return client.basic(
        "POST",
        "/tokens/links",
        "{\"key\": \"%s\", \"method\": \"%s\", \"ttl\": \"1h\"}"
            .formatted(key, choices.of("GET", "GET", "PUT", "DELETE")));
  }

  private Reply changeThroughLink() {
    Reply link = link();
    return link.status() == 201
        ? client
            .client()
            .sendText(choices.of("PUT", "DELETE"), link.json().path("url").asText(), value)
        : link;
  }

  private String line() {
    String chosen = anyKey();
    return choices.nextBoolean()
        ? choices
            .of(
                "{\"delete\": \"%s\"}",
                "{\"delete\": \"%s\", \"forever\": true}", "{\"undo\": \"%s\"}")
            .formatted(chosen)
        : "{\"put\": \"%s\", \"value\": \"%s\"%s}"
            .formatted(
                chosen,
                valueOf(chosen).replace("\"", "\\\""),
                choices.of("", ", \"ttl\": \"" + ttl() + "\""));
  }

  private String ttl() {
    return choices.of("1ms", "50m", "120m", "300m");
  }

  private String times() {
    Instant later = client.clock().instant().plus(Duration.ofHours(2));
    return choices.of(
        "",
        "",
        "",
        "ttl=" + ttl(),
        "ttl=" + ttl(),
        "expires_at=" + later,
        choices.of("modified_at=2001-01-01T00:00:00Z", "hold=false"));
  }

  private String deletion() {
    return choices.nextInt(6) > 0 ? "" : choices.of("forever", "held", "hold=false");
  }
}
