package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.fixture.Choices;
import io.kittenfs.http.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Writes a random history to a MinIO, and records its steps and the versions that they created. */
final class ImportHistory {
  private final Choices choices;
  private final MinioDeployment minio;
  private final List<String> steps = new ArrayList<>();
  private final List<ObjectName> created = new ArrayList<>();
  private final BucketWrites buckets;
  private final ObjectWrites objects;
  private final AdminWrites admin;
  private final MinioEvents events;

  ImportHistory(Choices choices, MinioDeployment minio) {
    this.choices = choices;
    this.minio = minio;
    this.buckets = new BucketWrites(this, choices);
    this.objects = new ObjectWrites(this, choices, new ObjectOptions(choices, minio.plan()));
    this.admin = new AdminWrites(this, choices, minio.plan());
    this.events = new MinioEvents(this, choices, minio);
  }

  List<Drawer> drawers() {
    return Stream.of(buckets.drawers(), objects.drawers(), admin.drawers(), events.drawers())
        .flatMap(List::stream)
        .toList();
  }

  /** Runs the steps of all drawers in a random order, and leaves MinIO stopped. */
  void write() throws IOException, InterruptedException {
    write(() -> {});
  }

  /** The same with an action after each step. */
  void write(Runnable afterStep) throws IOException, InterruptedException {
    List<Drawer> deck = new ArrayList<>();
    drawers().forEach(drawer -> deck.addAll(Collections.nCopies(drawer.times(), drawer)));
    Collections.shuffle(deck, choices);
    events.begin();
    buckets.begin();
    admin.begin();
    for (Drawer drawer : deck) {
      drawer.step().run();
      afterStep.run();
    }
    events.end();
  }

  ServerProcess server() {
    return minio.server();
  }

  AdminWrites admin() {
    return admin;
  }

  @CanIgnoreReturnValue
  Reply send(String bucket, S3Request request) {
    return send(bucket, request, "");
  }

  /** Sends a request, with the id of an upload, and records the version that it creates. */
  @CanIgnoreReturnValue
  Reply send(String bucket, S3Request request, String upload) {
    if (request.way != S3Request.Way.FORM) {
      request.headers.putIfAbsent("Content-MD5", FieldValues.checksum("MD5", request.body));
    }
    Reply reply = new S3Sender(server().client(), bucket).send(request, upload);
    record(
        "%s /%s/%s %s %s %s"
            .formatted(
                request.label,
                bucket,
                request.key,
                request.parameters,
                request.fields.entrySet().stream()
                    .map(field -> Ascii.truncate(field.toString(), 100, "…"))
                    .toList(),
                request.body.matches("(?s)[<{].*") ? request.body : request.body.length() + " B"),
        reply);
    if (!request.key.isEmpty()) {
      remember(bucket, request.key, reply);
    }
    return reply;
  }

  void remember(String bucket, String key, Reply reply) {
    ObjectName name =
        new ObjectName(bucket, key, Strings.nullToEmpty(reply.header("x-amz-version-id")));
    if (reply.status() < 300 && !created.contains(name)) {
      created.add(name);
    }
  }

  /** MinIO may refuse a step, but not because the generator has misspelt it. */
  void record(String step, Reply reply) {
    String code =
        reply.status() < 300
            ? Strings.nullToEmpty(reply.header("x-amz-version-id"))
            : reply.text().replaceAll("(?s).*?Code(>|\":\")(\\w+).*", "$2");
    record(step + " -> " + reply.status() + " " + code);
    assertThat(code).as(step).doesNotContain("Signature", "BadJSON", "Digest", "Mismatch");
  }

  void record(String step) {
    steps.add(step);
  }

  /** Every key and version that was written, including those that are deleted. */
  List<ObjectName> created() {
    return List.copyOf(created);
  }

  /** One of these versions, often a recent one; or the given one if there is none. */
  ObjectName anyCreated(Predicate<ObjectName> filter, ObjectName otherwise) {
    List<ObjectName> all = created.stream().filter(filter).toList();
    int among = choices.nextBoolean() ? Math.min(8, all.size()) : all.size();
    return all.isEmpty() ? otherwise : all.get(all.size() - 1 - choices.nextInt(among));
  }

  @Override
  public String toString() {
    return String.join("\n", steps);
  }
}
