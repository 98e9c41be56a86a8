package io.kittenfs.s3.uploads;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import io.kittenfs.s3.body.Form;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.signature.SignatureV2;
import io.kittenfs.s3.signature.SignatureV4;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Checks a form against the conditions that its signer has set. Used by one thread. */
final class FormPolicy {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Fields that cannot change what is stored. */
  private static final Pattern FIELDS_WITHOUT_EFFECT =
      Pattern.compile("(?i)x-(ignore|amz-checksum)-.*");

  private final Map<String, String> fields;

  /** The fields that have a condition, or need none. */
  private final Set<String> allowedFieldNames = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

  private FileSizeRange lengths = FileSizeRange.ANY;

  /** The lengths that a file may have, in bytes. */
  record FileSizeRange(long least, long most) {
    static final FileSizeRange ANY = new FileSizeRange(0, Long.MAX_VALUE);
  }

  private FormPolicy(Map<String, String> fields) {
    this.fields = fields;
    allowedFieldNames.addAll(
        List.of(
            Form.POLICY_FIELD,
            SignatureV2.ACCESS_KEY,
            SignatureV2.SIGNATURE_PARAMETER,
            SignatureV4.SIGNATURE_PARAMETER));
  }

  /**
   * Checks the fields of a form, and returns the allowed lengths of the file, which the caller must
   * check.
   *
   * @param policy JSON in Base64
   * @param fields by name in any case, with the bucket and the key of the upload
   * @throws S3Error when the policy is malformed, has expired, or does not allow these fields
   */
  static FileSizeRange check(String policy, Map<String, String> fields, Instant now) {
    JsonNode document = parse(policy);
    Instant end = expiration(document);
    if (!document.path("conditions").isArray()) {
      throw malformed("The policy needs a list of conditions.");
    }
    if (now.isAfter(end)) {
      throw S3Error.denied("This form expired at " + end + ".");
    }
    FormPolicy check = new FormPolicy(fields);
    document.path("conditions").forEach(check::require);
    for (String name : fields.keySet()) {
      if (!check.allowedFieldNames.contains(name)
          && !FIELDS_WITHOUT_EFFECT.matcher(name).matches()) {
        throw S3Error.denied("The policy has no condition for the field " + name + ".");
      }
    }
    return check.lengths;
  }

  private static JsonNode parse(String policy) {
    try {
      return JSON.readTree(Base64.getMimeDecoder().decode(policy));
    } catch (IOException | IllegalArgumentException e) {
      throw malformed("The policy is not JSON in Base64.");
    }
  }

  private static Instant expiration(JsonNode document) {
    try {
      return Instant.parse(document.path("expiration").asText());
    } catch (DateTimeParseException e) {
      throw malformed("The policy needs an expiration such as 2030-01-01T12:00:00Z.");
    }
  }

  private void require(JsonNode condition) {
    if (condition.isObject() && !condition.isEmpty()) {
      for (Map.Entry<String, JsonNode> exact : condition.properties()) {
        require(condition, value(exact.getKey()).equals(exact.getValue().asText()));
      }
      return;
    }
    if (!condition.isArray() || condition.size() != 3) {
      throw invalidConditionError(condition);
    }
    String wanted = condition.get(2).asText();
    switch (Ascii.toLowerCase(condition.get(0).asText())) {
      case "eq" -> require(condition, value(name(condition)).equals(wanted));
      case "starts-with" -> require(condition, startsWith(name(condition), wanted));
      case "content-length-range" ->
          lengths =
              new FileSizeRange(
                  Math.max(lengths.least(), byteCountAt(condition, 1)),
                  Math.min(lengths.most(), byteCountAt(condition, 2)));
      default -> throw invalidConditionError(condition);
    }
  }

  private static void require(JsonNode condition, boolean isMet) {
    if (!isMet) {
      throw S3Error.denied("The form does not meet the condition " + condition + ".");
    }
  }

  /**
   * Checks a starts-with condition. A Content-Type may be a list, of which browsers use the last
   * type, so every type in it must match.
   */
  private boolean startsWith(String fieldName, String prefix) {
    String value = value(fieldName);
    return fieldName.equalsIgnoreCase("Content-Type")
        ? Splitter.on(',').trimResults().splitToStream(value).allMatch(it -> it.startsWith(prefix))
        : value.startsWith(prefix);
  }

  /** The value of a field that has a condition; empty if the form lacks it. */
  private String value(String name) {
    allowedFieldNames.add(name);
    return fields.getOrDefault(name, "");
  }

  private static String name(JsonNode condition) {
    String variable = condition.get(1).asText();
    if (!variable.startsWith("$")) {
      throw invalidConditionError(condition);
    }
    return variable.substring(1);
  }

  private static long byteCountAt(JsonNode condition, int index) {
    String digits = condition.get(index).asText();
    if (!digits.matches("[0-9]{1,18}")) {
      throw invalidConditionError(condition);
    }
    return Long.parseLong(digits);
  }

  private static S3Error invalidConditionError(JsonNode condition) {
    return malformed("The policy has an invalid condition: " + condition + ".");
  }

  private static S3Error malformed(String message) {
    return new S3Error(400, "InvalidPolicyDocument", message);
  }
}
