package io.kittenfs.s3.protocol;

import com.google.common.base.Ascii;
import io.kittenfs.http.Exchange;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The parameters of a request, decoded as AWS does: a plus is a space.
 *
 * @param values by name; without {@code =} they are empty
 */
public record Parameters(Map<String, String> values) {
  public static final String V2_ACCESS_KEY = "AWSAccessKeyId";
  public static final String V2_SCHEME = "AWS ";
  public static final String V2_SIGNATURE = "Signature";
  public static final String V2_EXPIRES = "Expires";

  private static final String AWS_PREFIX = "x-amz-";
  private static final Parameters NONE = new Parameters(Map.of());

  /**
   * The prefix of custom parameters, with which clients mark requests for the access log. AWS
   * ignores such parameters.
   */
  private static final String CUSTOM_PREFIX = "x-";

  /** The parameters of a signature of version 2, which do not affect the operation. */
  private static final Set<String> V2_SIGNATURE_PARAMETERS =
      Set.of(V2_ACCESS_KEY, V2_SIGNATURE, V2_EXPIRES);

  public static Parameters of(Exchange exchange) {
    if (exchange.query().raw().isEmpty()) {
      return NONE;
    }
    Map<String, String> values = new TreeMap<>();
    exchange.query().forEach(values::put);
    // A space in the signature must have been a plus: Base64 has no spaces, and some clients do
    // not escape its plus signs.
    values.computeIfPresent(V2_SIGNATURE, (name, signature) -> signature.replace(' ', '+'));
    return new Parameters(values);
  }

  /** Whether a parameter or a header field is one of {@code x-amz-…}. */
  public static boolean hasAmzPrefix(String name) {
    return name.regionMatches(true, 0, AWS_PREFIX, 0, AWS_PREFIX.length());
  }

  /**
   * Whether a parameter has no influence on which operation is requested, for example because it
   * stands for a header field or belongs to the signature.
   */
  public static boolean isNeutralToOperation(String name) {
    return RequestFields.mayBeInUrl(name)
        || name.startsWith("response-")
        || Ascii.toLowerCase(name).startsWith(CUSTOM_PREFIX)
        || V2_SIGNATURE_PARAMETERS.contains(name);
  }

  public boolean areAllNeutralToOperation() {
    return values.isEmpty() || values.keySet().stream().allMatch(Parameters::isNeutralToOperation);
  }

  /** Whether the request with these parameters has a signature of version 2. */
  public boolean isSignedWithV2(Exchange exchange) {
    return has(V2_ACCESS_KEY) || exchange.header("Authorization").orElse("").startsWith(V2_SCHEME);
  }

  public boolean has(String name) {
    return values.containsKey(name);
  }

  public Optional<String> get(String name) {
    return Optional.ofNullable(values.get(name));
  }

  /** The value of a parameter, or empty text if it is missing. */
  public String text(String name) {
    return values.getOrDefault(name, "");
  }

  /**
   * A whole number.
   *
   * @param defaultValue the result when the parameter is missing
   * @throws S3Error when it is not between these limits
   */
  public int number(String name, int defaultValue, int minimum, int maximum) {
    String digits = text(name);
    if (digits.isEmpty()) {
      return defaultValue;
    }
    if (digits.matches("[0-9]{1,10}")) {
      long number = Long.parseLong(digits);
      if (number >= minimum && number <= maximum) {
        return (int) number;
      }
    }
    throw S3Error.invalid(name + " must be a number from " + minimum + " to " + maximum + ".");
  }
}
