package io.kittenfs.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.http.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A copy of an object onto itself succeeds only if it changes something. */
class CopyOntoItselfTest {
  @RegisterExtension static final S3Server SERVER = S3Server.open();
  private static final String OBJECT = "/desk/in/a.txt";
  private static final String TEXT = "abcdefghijkl";
  private static final String TYPE = "Content-Type: text/plain";
  private static final String COLOUR = "x-amz-meta-colour: grey";
  private static final String LANGUAGE = "Content-Language: de";
  private static final List<List<String>> HEADERS_OF_MOVES =
      List.of(
          List.of(),
          List.of(TYPE),
          List.of(TYPE, COLOUR, LANGUAGE),
          List.of(TYPE, COLOUR, LANGUAGE, "Cache-Control: no-cache"));
  private static final List<List<String>> CHANGED_HEADERS =
      List.of(
          List.of(TYPE, LANGUAGE),
          List.of("Content-Type: text/csv", COLOUR, LANGUAGE),
          List.of(TYPE, COLOUR, LANGUAGE, "Cache-Control: max-age=1"),
          List.of(TYPE, COLOUR, LANGUAGE, "x-amz-tagging: new=yes"));
  private static final String MOVE = "aws-cli/2.9.19 prompt/off command/s3.mv";
  private static final String NEWER_MOVE = "aws-cli/2.22.7 md/prompt#off md/command#s3.mv";
  private static final String SOURCE = "x-amz-copy-source: " + OBJECT;

  private record Range(int first, int end) {}

  @BeforeEach
  void store() {
    assertThat(SERVER.send("PUT", OBJECT, TEXT, TYPE, COLOUR, LANGUAGE).status()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({
    "desk/in/a.txt, Accept: */*, 400",
    "%2Fdesk%2Fin%2F%61.txt, Accept: */*, 400",
    "desk/in/a.txt, x-amz-metadata-directive: COPY, 400",
    "desk/in/a.txt, x-amz-storage-class: STANDARD, 400",
    "desk/in/a.txt, x-amz-storage-class: STANDARD_IA, 400",
    "desk/in/a.txt, x-amz-acl: private, 400",
    "desk/in/a.txt, x-amz-meta-ignored: without a directive, 400",
    "desk/in/a.txt, x-amz-metadata-directive: REPLACE, 200",
    "desk/in/a.txt, x-amz-tagging-directive: REPLACE, 200",
    "desk/in/a.txt, x-amz-storage-class: REDUCED_REDUNDANCY, 200",
    "desk/in/a.txt?versionId=null, Accept: */*, 200"
  })
  void inOneRequest(String source, String header, int status) {
    Reply reply = SERVER.send("PUT", OBJECT, "", "x-amz-copy-source: " + source, header);

    assertThat(reply.status()).as(reply.text()).isEqualTo(status);
    assertThat(reply.text()).contains(status == 200 ? "CopyObjectResult" : "InvalidRequest");
    assertThat(SERVER.text("desk/in/a.txt")).contains(TEXT);
  }

  @Test
  void aMoveIsRefusedEvenIfItReplacesTheMetadata() {
    Reply reply =
        SERVER.send(
            "PUT", OBJECT, "", SOURCE, "x-amz-metadata-directive: REPLACE", "User-Agent: " + MOVE);

    assertThat(reply.text()).contains("InvalidRequest");
  }

  @Test
  void inParts() {
    Seeds.each(
        3,
        choices -> {
          for (int round = 0; round < 40; round++) {
            copyDrawnParts(choices);
          }
        });
  }

  private void copyDrawnParts(Choices choices) {
    store();
    List<Range> ranges = new ArrayList<>();
    for (int first = 0; first < TEXT.length(); first = ranges.get(ranges.size() - 1).end()) {
      ranges.add(new Range(first, choices.between(first + 1, TEXT.length())));
    }
    switch (choices.nextInt(6)) {
      case 0 -> Collections.shuffle(ranges, choices);
      case 1 -> ranges.add(ranges.get(0));
      case 2 -> ranges.subList(1, ranges.size()).clear();
      default -> {}
    }
    boolean changesHeaders = choices.nextInt(3) == 0;
    List<String> headers =
        (changesHeaders ? CHANGED_HEADERS : HEADERS_OF_MOVES).get(choices.nextInt(4));
    int uploaded = choices.nextInt(4) == 0 ? choices.nextInt(ranges.size()) : -1;
    StringBuilder text = new StringBuilder();
    ranges.forEach(range -> text.append(TEXT, range.first(), range.end()));
    String agent =
        choices.of("Boto3/1.43", "Boto3/1.43", MOVE, NEWER_MOVE, "aws-cli/2.9.19 command/s3.cp");
    boolean isRefused =
        uploaded < 0
            && TEXT.contentEquals(text)
            && (agent.endsWith("mv") || (agent.startsWith("Boto3") && !changesHeaders));

    Reply reply = copy(ranges, uploaded, headers, agent);

    assertThat(reply.text())
        .contains(isRefused ? "InvalidRequest" : "CompleteMultipartUploadResult");
    assertThat(SERVER.text("desk/in/a.txt")).contains(text.toString());
  }

  /** Copies these ranges, except that the client sends the bytes of the one at {@code uploaded}. */
  private static Reply copy(List<Range> ranges, int uploaded, List<String> headers, String agent) {
    String begun =
        SERVER.send("POST", OBJECT + "?uploads", "", headers.toArray(String[]::new)).text();
    String upload = OBJECT + "?uploadId=" + element(begun, "UploadId");
    StringBuilder list = new StringBuilder("<CompleteMultipartUpload>");
    for (int i = 0; i < ranges.size(); i++) {
      Range range = ranges.get(i);
      String part = upload + "&partNumber=" + (i + 1);
      String bytes = "x-amz-copy-source-range: bytes=" + range.first() + "-" + (range.end() - 1);
      String etag =
          i == uploaded
              ? SERVER.send("PUT", part, TEXT.substring(range.first(), range.end())).header("ETag")
              : element(SERVER.send("PUT", part, "", SOURCE, bytes).text(), "ETag");
      list.append("<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>".formatted(i + 1, etag));
    }
    return SERVER.send("POST", upload, list + "</CompleteMultipartUpload>", "User-Agent: " + agent);
  }

  private static String element(String xml, String name) {
    return xml.replaceAll("(?s).*<" + name + ">|</" + name + ">.*", "");
  }
}
