package io.kittenfs.simulation.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import io.kittenfs.simulation.checks.S3Requests.Response;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Stores, uploads in parts, copies, deletes and reads a few objects that nobody else changes. */
final class S3Writer {
  private static final int OBJECTS = 4;
  private static final int ATTEMPTS = 3;

  /** Values lie in their record, in a row of their own, or in a file. */
  private static final ImmutableList<Integer> SIZES = ImmutableList.of(0, 0, 1_100, 70_000);

  /** What a completion may answer after an earlier request of its upload has arrived late. */
  private static final Set<String> OVERTAKEN =
      Set.of("NoSuchUpload", "InvalidPart", "OperationAborted");

  private final TestedCluster cluster;
  private final Supplier<S3Requests> s3;
  private final Random random;
  private final String folder;
  private final List<ObjectModel> objects;
  private int values;

  /** Whether a request of the present upload had an unknown outcome. */
  private boolean hasOpenRequest;

  /**
   * @param s3 signs with the present token
   * @param folder the path of its objects, with the bucket
   */
  S3Writer(TestedCluster cluster, Supplier<S3Requests> s3, String folder) {
    this.cluster = cluster;
    this.s3 = s3;
    this.random = cluster.random();
    this.folder = folder;
    this.objects = IntStream.range(0, OBJECTS).mapToObj(i -> new ObjectModel(folder + i)).toList();
  }

  /** Makes one random change, and reads. */
  void turn() {
    ObjectModel object = any();
    switch (random.nextInt(8)) {
      case 0, 1 -> write(object, "PUT", newValue());
      case 2 -> write(object, "DELETE", ObjectModel.MISSING);
      case 3, 4 -> copy(any(), object);
      default -> upload(object);
    }
    var _ = read(random.nextBoolean() ? object : any());
  }

  private ObjectModel any() {
    return objects.get(random.nextInt(OBJECTS));
  }

  private String newValue() {
    return Strings.padEnd(
        folder + "#" + values++ + ";", SIZES.get(random.nextInt(SIZES.size())), '.');
  }

  private void write(ObjectModel object, String method, String value) {
    Response response = s3.get().send(method, object.path(), value);
    response.requireDoneOrFault();
    object.wrote(value, response);
  }

  /** Returns the answer if it has a value or says that there is none. */
  private Optional<Response> read(ObjectModel object) {
    Response response = s3.get().send("GET", object.path(), "");
    if (response.error().equals("NoSuchKey")) {
      object.read(ObjectModel.MISSING, response);
    } else if (response.isDone()) {
      object.read(response.reply().text(), response);
    } else {
      response.requireDoneOrFault();
      return Optional.empty();
    }
    return Optional.of(response);
  }

  /** Copies only the value that it has just read, so that a late copy brings no other. */
  private void copy(ObjectModel source, ObjectModel target) {
    Optional<Response> found = read(source).filter(Response::isDone);
    if (found.isEmpty() || source.equals(target)) {
      return;
    }
    Response response =
        s3.get()
            .send(
                "PUT",
                target.path(),
                "",
                Map.of(
                    "x-amz-copy-source", source.path(),
                    "x-amz-copy-source-if-match", found.get().reply().header("ETag")));
    if (source.isSettled()) {
      response.requireDoneOrFault();
    }
    target.wrote(found.get().reply().text(), response);
  }

  private void upload(ObjectModel object) {
    Response begun = s3.get().send("POST", object.path() + "?uploads=", "");
    begun.requireDoneOrFault();
    if (!begun.isDone()) {
      return;
    }
    String upload = object.path() + "?uploadId=" + begun.element("UploadId");
    hasOpenRequest = false;
    StringBuilder whole = new StringBuilder();
    StringBuilder list = new StringBuilder("<CompleteMultipartUpload>");
    for (int number = 1, parts = random.nextInt(1, 4); number <= parts; number++) {
      String part = newValue();
      Optional<String> etag = putPart(upload + "&partNumber=" + number, part);
      if (etag.isEmpty()) {
        s3.get().send("DELETE", upload, "").requireDoneOrFault();
        return;
      }
      // A client need not list every part.
      if (number == 1 || random.nextInt(4) > 0) {
        whole.append(part);
        list.append(
            "<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>"
                .formatted(number, etag.get()));
      }
    }
    complete(object, upload, list + "</CompleteMultipartUpload>", whole.toString());
  }

  private Optional<String> putPart(String target, String part) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Response response = s3.get().send("PUT", target, part);
      response.requireDoneOrFault();
      if (response.isDone()) {
        return Optional.of(response.reply().header("ETag"));
      }
      pauseAfter(response);
    }
    return Optional.empty();
  }

  private void complete(ObjectModel object, String upload, String list, String value) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Response response = s3.get().send("POST", upload, list);
      if (!hasOpenRequest || !OVERTAKEN.contains(response.error())) {
        response.requireDoneOrFault();
      }
      object.wrote(value, response);
      if (response.isDone()) {
        return;
      }
      pauseAfter(response);
    }
  }

  private void pauseAfter(Response failed) {
    hasOpenRequest |= failed.isUnknown();
    cluster.pauseUpTo(2000);
  }

  /** Reads each object within this time; the cluster is at rest. */
  void check(Duration timeout) {

    long end = cluster.scheduler().nanoTime() + timeout.toNanos();
    for (ObjectModel object : objects) {
      while (read(object).isEmpty()) {
        assertThat(cluster.scheduler().nanoTime())
            .withFailMessage("%s cannot be read", object.path())
            .isLessThan(end);
        cluster.pause(Duration.ofSeconds(1));
      }
    }
  }
}
