package io.kittenfs.simulation.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.hash.HashCode;
import io.kittenfs.model.Digests;
import io.kittenfs.simulation.checks.S3Requests.Response;
import io.kittenfs.simulation.checks.VersionModel.Version;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Changes one object of a bucket with versions, and compares each answer with a {@link
 * VersionModel}. After a lost answer it goes on with another object, since the change may still
 * come.
 */
final class VersionWriter {
  /** Values lie in their record, in a row of their own, or in a file. */
  private static final ImmutableList<Integer> SIZES =
      ImmutableList.of(0, 0, 0, 1_100, 1_100, 70_000);

  private static final int MAX_VERSIONS = 12;

  private final TestedCluster cluster;
  private final S3Requests s3;
  private final String folder;
  private final Supplier<VersionUsers.Setting> setting;

  /** What the objects that it has left may be. */
  private final Map<String, List<VersionModel>> left = new LinkedHashMap<>();

  private VersionModel model = VersionModel.EMPTY;
  private int values;
  private int changes;

  VersionWriter(
      TestedCluster cluster, S3Requests s3, String folder, Supplier<VersionUsers.Setting> setting) {
    this.cluster = cluster;
    this.s3 = s3;
    this.folder = folder;
    this.setting = setting;
  }

  private String name() {
    return folder + "%04d".formatted(left.size());
  }

  private static String path(String name) {
    return "/" + VersionUsers.BUCKET + "/" + name;
  }

  /** How many changes were acknowledged. */
  int changes() {
    return changes;
  }

  void turn() {
    List<Version> versions = model.versions();
    int kind =
        versions.size() >= MAX_VERSIONS ? 4 : cluster.random().nextInt(versions.isEmpty() ? 3 : 9);
    // The newest one often, since removing it changes the present value.
    Version any =
        versions.isEmpty()
            ? null
            : versions.get(
                cluster.random().nextBoolean() ? 0 : cluster.random().nextInt(versions.size()));
    switch (kind) {
      case 0, 1, 3 -> put();
      case 2 -> add("", () -> s3.send("DELETE", path(name()), ""));
      case 4, 5 -> remove(any);
      case 6 -> copy(any);
      case 7 -> read(name(), any, s3.send("GET", path(name()) + "?versionId=" + any.id(), ""));
      default -> compareList(name(), List.of(model), list(name()));
    }
    Response present = s3.send("GET", path(name()), "");
    if (present.isDone() || present.error().equals("NoSuchKey")) {
      assertThat(Optional.of(present).filter(Response::isDone).map(VersionWriter::md5))
          .as("%s after %s", present, model)
          .isEqualTo(model.present().map(Version::md5));
    }
  }

  private void put() {
    String value =
        folder + values++ + "l".repeat(SIZES.get(cluster.random().nextInt(SIZES.size())));
    add(md5(value), () -> s3.send("PUT", path(name()), value));
  }

  private void copy(Version source) {
    // A copy onto itself is refused if the object changes meanwhile, which only this writer could
    // do.
    if (!source.isMarker()) {
      add(
          source.md5(),
          () ->
              s3.send(
                  "PUT",
                  path(name()),
                  "",
                  Map.of("x-amz-copy-source", path(name()) + "?versionId=" + source.id())));
    }
  }

  /** Adds a value, or a marker if the MD5 is empty. */
  private void add(String md5, Supplier<Response> request) {
    VersionUsers.Setting before = setting.get();
    Response response = request.get();
    response.requireDoneOrFault();
    // An answer that began before its end names no version.
    boolean isLate = response.isDone() && response.reply().text().contains("?>\n ");
    boolean mayLeaveNothing = md5.isEmpty() && before.mayBeOff();
    if (response.isUnknown() || isLate) {
      leave(
          model.with(new Version(VersionModel.ANY_ID, md5)),
          model.with(new Version(VersionModel.NULL, md5)),
          mayLeaveNothing ? VersionModel.EMPTY : model);
    } else if (response.isDone()
        && mayLeaveNothing
        && response.reply().header("x-amz-delete-marker") == null) {
      model = model.without(VersionModel.NULL);
    } else if (response.isDone()) {
      String id =
          Objects.requireNonNullElse(
              response.reply().header("x-amz-version-id"), VersionModel.NULL);
      if (before.equals(setting.get())) {
        before
            .isEnabled()
            .ifPresent(isEnabled ->
                assertThat(!id.equals(VersionModel.NULL))
                    .as("whether %s has an id", response)
                    .isEqualTo(isEnabled));
      }
      model = model.with(new Version(id, md5));
      changes++;
    }
  }

  private void remove(Version version) {
    Response response = s3.send("DELETE", path(name()) + "?versionId=" + version.id(), "");
    response.requireDoneOrFault();
    if (response.isUnknown()) {
      leave(model.without(version.id()));
    } else if (response.isDone()) {
      assertThat("true".equals(response.reply().header("x-amz-delete-marker")))
          .as("%s of %s", response, model)
          .isEqualTo(version.isMarker());
      model = model.without(version.id());
      changes++;
    }
  }

  private void leave(VersionModel... others) {
    left.put(name(), Lists.asList(model, others));
    model = VersionModel.EMPTY;
  }

  private static void read(String name, Version version, Response response) {
    if (response.isDone()) {
      assertThat(md5(response)).as("version %s of %s", version, name).isEqualTo(version.md5());
    } else if (response.error().equals("MethodNotAllowed")) {
      assertThat(version.isMarker()).as("%s", response).isTrue();
    } else {
      response.requireDoneOrFault();
    }
  }

  private Response list(String name) {
    return s3.send("GET", "/" + VersionUsers.BUCKET + "?versions=&prefix=" + name, "");
  }

  private static void compareList(String name, List<VersionModel> possible, Response list) {
    list.requireDoneOrFault();
    if (list.isDone()) {
      VersionModel actual = VersionModel.ofList(list.reply().text());
      assertThat(possible)
          .as("the versions of %s are %s", name, actual)
          .anyMatch(each -> each.allows(actual));
    }
  }

  /** Lists and reads all versions; the cluster is at rest. */
  void check(Duration timeout) {
    leave();
    long end = cluster.scheduler().nanoTime() + timeout.toNanos();
    left.forEach((name, possible) -> {
      Response list = untilDone(end, () -> list(name));
      compareList(name, possible, list);
      for (Version version : VersionModel.ofList(list.reply().text()).versions()) {
        if (!version.isMarker()) {
          read(
              name,
              version,
              untilDone(end, () -> s3.send("GET", path(name) + "?versionId=" + version.id(), "")));
        }
      }
    });
  }

  private Response untilDone(long end, Supplier<Response> request) {
    for (Response response = request.get(); ; response = request.get()) {
      if (response.isDone()) {
        return response;
      }
      response.requireDoneOrFault();
      assertThat(cluster.scheduler().nanoTime()).as("%s", response).isLessThan(end);
      cluster.pause(Duration.ofSeconds(1));
    }
  }

  private static String md5(Response value) {
    return md5(value.reply().text());
  }

  private static String md5(String text) {
    return HashCode.fromBytes(Digests.of("MD5").digest(text.getBytes(StandardCharsets.UTF_8)))
        .toString();
  }
}
