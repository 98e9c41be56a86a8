package io.kittenfs.e2e.minio;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import com.google.common.hash.Hashing;
import io.kittenfs.http.Reply;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** What clients read in an answer, by name. */
final class AnswerFacts {
  /** The name of the status with the error code. */
  static final String OUTCOME = "outcome";

  private static final Pattern HEADERS =
      Pattern.compile(
          "etag|content-(type|length|range|disposition|encoding|language)|cache-control|x-amz-(meta-.*|tagging-count|expiration)");
  private static final Pattern ELEMENTS =
      Pattern.compile(
          "<(Key|Value|ETag|Size|PartNumber|Days|Status|Prefix|Name|BucketName|Checksum(?:CRC|SHA)\\w+|X-Amz-Meta-\\w+|content-type|Code)>([^<]+)<");

  private AnswerFacts() {}

  static Map<String, String> of(S3Request request, Reply reply) {
    Map<String, String> facts = new TreeMap<>();
    boolean isObject = request.labels.get(0).matches("(Get|Head)Object") && reply.status() < 300;
    if (isObject) {
      facts.put("body", Hashing.crc32c().hashBytes(reply.body()).toString());
    } else {
      String xml = reply.text();
      ELEMENTS
          .matcher(xml)
          .results()
          .forEach(
              found ->
                  facts.merge(
                      found.group(1),
                      text(
                          found.group(2),
                          found.group(1).matches("Key|Prefix") && xml.contains("<EncodingType>")),
                      (one, other) -> one + "\n" + other));
    }
    for (String sent : reply.headers().keySet()) {
      String name = Ascii.toLowerCase(sent);
      boolean ofWrite =
          reply.status() < 300
              && request.labels.get(0).matches("PutObject|UploadPart")
              && name.matches("etag|x-amz-expiration");
      if (isObject ? HEADERS.matcher(name).matches() : ofWrite) {
        facts.put(name, reply.header(sent));
      }
    }
    facts.put(OUTCOME, (reply.status() + " " + Strings.nullToEmpty(facts.remove("Code"))).strip());
    return facts;
  }

  static String text(String xml, boolean isEncoded) {
    String text = xml.replaceAll("&quot;|&#34;", "").replace("&amp;", "&");
    return isEncoded ? URLDecoder.decode(text, StandardCharsets.UTF_8) : text;
  }
}
