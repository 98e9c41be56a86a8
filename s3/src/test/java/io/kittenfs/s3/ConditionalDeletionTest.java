package io.kittenfs.s3;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.kittenfs.http.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each combination of the conditions of a deletion has the result that AWS documents. */
class ConditionalDeletionTest {
  @RegisterExtension static final S3Server SERVER = S3Server.open();

  private static final String PATH = "/conditions/object";

  enum Given {
    NONE,
    RIGHT,
    WRONG
  }

  /** A condition, as a header of DeleteObject and as an element of DeleteObjects. */
  private record Condition(String header, String element, String value) {}

  static Stream<Arguments> combinations() {
    List<Given> all = List.of(Given.values());
    List<Boolean> both = List.of(true, false);
    return Lists.<Object>cartesianProduct(all, all, all, both, both).stream()
        .map(values -> Arguments.of(values.toArray()));
  }

  @ParameterizedTest(name = "ETag {0}, size {1}, time {2}, exists {3}, in a list {4}")
  @MethodSource("combinations")
  void deletesOnlyWhatMatches(
      Given etag, Given size, Given time, boolean exists, boolean isListed) {
    SERVER.send("PUT", PATH, "hello");
    Reply stored = SERVER.send("HEAD", PATH, "");
    if (!exists) {
      SERVER.send("DELETE", PATH, "");
    }
    List<Condition> conditions = new ArrayList<>();
    value(etag, stored.header("ETag"), "\"another\"")
        .forEach(value -> conditions.add(new Condition("If-Match", "ETag", value)));
    value(size, "5", "6")
        .forEach(value -> conditions.add(new Condition("x-amz-if-match-size", "Size", value)));
    value(time, stored.header("Last-Modified"), "Thu, 01 Jan 2015 00:00:00 GMT")
        .map(value -> new Condition("x-amz-if-match-last-modified-time", "LastModifiedTime", value))
        .forEach(conditions::add);

    Reply reply = isListed ? deleteListed(conditions) : delete(conditions);

    boolean differs = exists && List.of(etag, size, time).contains(Given.WRONG);
    if (differs) {
      assertThat(reply.status()).isEqualTo(isListed ? 200 : 412);
      assertThat(reply.text()).contains("<Code>PreconditionFailed</Code>");
    } else if (!exists && etag != Given.NONE) {
      assertThat(reply.status()).isEqualTo(isListed ? 200 : 404);
      assertThat(reply.text()).contains("<Code>NoSuchKey</Code>");
    } else {
      assertThat(reply.status()).isEqualTo(isListed ? 200 : 204);
      assertThat(reply.text()).contains(isListed ? "<Deleted>" : "").doesNotContain("<Error>");
    }
    assertThat(SERVER.send("HEAD", PATH, "").status()).isEqualTo(differs ? 200 : 404);
  }

  @ParameterizedTest(name = "in a list {0}")
  @ValueSource(booleans = {true, false})
  void anObjectThatIsDeletedAfterItsSizeWasCheckedIsNoError(boolean isListed) {
    Reply reply = deleteBySize(isListed, () -> SERVER.send("DELETE", PATH, ""));

    assertThat(reply.status()).isEqualTo(isListed ? 200 : 204);
    assertThat(reply.text()).doesNotContain("<Error>");
    assertThat(SERVER.send("HEAD", PATH, "").status()).isEqualTo(404);
  }

  @ParameterizedTest(name = "in a list {0}")
  @ValueSource(booleans = {true, false})
  void anObjectThatIsReplacedAfterItsSizeWasCheckedStays(boolean isListed) {
    Reply reply = deleteBySize(isListed, () -> SERVER.send("PUT", PATH, "a longer text"));

    assertThat(reply.status()).isEqualTo(isListed ? 200 : 412);
    assertThat(reply.text()).contains("<Code>PreconditionFailed</Code>");
    assertThat(SERVER.send("GET", PATH, "").text()).isEqualTo("a longer text");
  }

  /** Deletes an object by its size, while another request comes between check and deletion. */
  private static Reply deleteBySize(boolean isListed, Runnable otherRequest) {
    SERVER.send("PUT", PATH, "hello");
    SERVER.keys().beforeNextChange(otherRequest);
    List<Condition> size = List.of(new Condition("x-amz-if-match-size", "Size", "5"));
    return isListed ? deleteListed(size) : delete(size);
  }

  private static Stream<String> value(Given given, String right, String wrong) {
    return switch (given) {
      case NONE -> Stream.empty();
      case RIGHT -> Stream.of(right);
      case WRONG -> Stream.of(wrong);
    };
  }

  private static Reply delete(List<Condition> conditions) {
    return SERVER.send(
        "DELETE",
        PATH,
        "",
        conditions.stream().map(it -> it.header() + ": " + it.value()).toArray(String[]::new));
  }

  private static Reply deleteListed(List<Condition> conditions) {
    String elements =
        conditions.stream()
            .map(it -> "<" + it.element() + ">" + it.value() + "</" + it.element() + ">")
            .collect(joining());
    return SERVER.send(
        "POST",
        "/conditions?delete",
        "<Delete><Object><Key>object</Key>" + elements + "</Object></Delete>");
  }
}
