package io.kittenfs.access.signon;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.CaseFormat;
import com.google.common.primitives.Ints;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Session;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.policy.PolicyStatement;
import io.kittenfs.access.policy.UserPolicy;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Documents;
import io.kittenfs.http.Query;
import io.kittenfs.http.server.Routes;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.keys.RuleChanges;
import io.kittenfs.legacy.Misread;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.signature.Signatures;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * Answers AssumeRole and AssumeRoleWithWebIdentity. There are no roles: a session gets the rights
 * of the caller. Thread-safe.
 */
public final class SecurityTokenService {
  private static final String NAMESPACE = "https://sts.amazonaws.com/doc/2011-06-15/";
  private static final int MAX_BODY_BYTES = 32 << 10;
  private static final int MAX_POLICY_BYTES = 2048;
  private static final int MIN_SECONDS = 900;
  private static final int DEFAULT_SECONDS = 3600;

  /**
   * The accepted parameters. Any other parameter is refused, because it might ask for a restriction
   * that would be ignored.
   */
  private static final Pattern PARAMETERS =
      Pattern.compile(
          "Action|Version|Policy|DurationSeconds|WebIdentity(Access|Refresh)?Token|Role(Arn|SessionName)|ExternalId|SourceIdentity|(Tags|TransitiveTagKeys)\\..*");

  private final AccessControl control;
  private final Signatures signatures;
  private final Optional<IdentityProvider> provider;
  private final SignOns signOns;
  private final RuleChanges changes;
  private final RandomGenerator random;
  private final Bulkhead unauthenticatedRequestLimit = Bulkhead.forUnknownSenders();

  /** The source of randomness must be unpredictable. */
  public SecurityTokenService(
      AccessControl control,
      Signatures signatures,
      RuleChanges changes,
      S3Settings settings,
      InstantSource clock,
      Scheduler scheduler,
      RandomGenerator random) {
    this.signOns = new SignOns(control, changes, clock, scheduler, random);
    this.control = control;
    this.changes = changes;
    this.signatures = signatures;
    this.random = random;
    this.provider = settings.openId().map(given -> new IdentityProvider(given, clock));
  }

  /**
   * Adds the login routes of the web console, which uses the same identity provider as this
   * service.
   */
  public void addLoginsTo(Routes routes) {
    new ConsoleLogins(control, provider, signOns, unauthenticatedRequestLimit, random)
        .addTo(routes);
    if (provider
        .map(IdentityProvider::settings)
        .filter(it -> it.groups().isEmpty() && it.chosenClaim().isEmpty())
        .isPresent()) {
      LoggerFactory.getLogger(SecurityTokenService.class)
          .warn(
              "Single sign-on reads only the claim \"policy\". The provider's groups give no rights. Say which groups give which policy, as in KITTEN_OIDC_GROUPS='staff=readwrite;admins=consoleAdmin'.");
    }
  }

  public static boolean isStsCall(S3Request request, Target target) {
    return request.method().equals("POST")
        && target.bucket().isEmpty()
        && (request.parameters().has("Action")
            || request
                .header("Content-Type")
                .orElse("")
                .startsWith("application/x-www-form-urlencoded"));
  }

  /** Answers a call of STS. Errors are sent in the format of STS, too. */
  public void answer(S3Request request) throws IOException {
    try {
      unauthenticatedRequestLimit.run(() -> assumeRole(request));
    } catch (S3Error | KittenException e) {
      S3Error refusal = S3Error.ofS3OrKittenException(e);
      refusal.noteIn(request);
      Xml.of("ErrorResponse", NAMESPACE)
          .begin("Error")
          .add("Type", refusal.status() < 500 ? "Sender" : "Receiver")
          .add("Code", refusal.code())
          .add("Message", refusal.getMessage())
          .end("Error")
          .add("RequestId", request.requestId())
          .write(request, refusal.status());
    }
  }

  private void assumeRole(S3Request request) throws IOException {
    byte[] body =
        Documents.read(request, MAX_BODY_BYTES)
            .orElseThrow(() -> invalid("This request is too long."));
    Map<String, String> fields = new HashMap<>(request.parameters().values());
    new Query(new String(body, StandardCharsets.UTF_8)).forEach(fields::put);
    String action = fields.getOrDefault("Action", "");
    if (!action.matches("AssumeRole(WithWebIdentity)?")) {
      throw new S3Error(
          400, "InvalidAction", "KittenFS has only AssumeRole and AssumeRoleWithWebIdentity.");
    }
    request
        .notes()
        .noteS3Operation(CaseFormat.UPPER_CAMEL.to(CaseFormat.UPPER_UNDERSCORE, action), "");
    fields.forEach((name, value) -> {
      if (!value.isEmpty() && !PARAMETERS.matcher(name).matches()) {
        throw invalid("KittenFS does not support " + name + ".");
      }
    });
    if (control.allowsAllRequests()) {
      throw S3Error.notImplemented(
          "STS in a store without tokens. Start it with --minio or --plain-http");
    }
    boolean isSignOn = !action.equals("AssumeRole");
    // The policy is checked before the sign-on, which stores the person. MinIO's clients may send
    // an empty policy.
    String policy =
        fields.containsKey("Policy") && !(isSignOn && fields.get("Policy").isEmpty())
            ? compactPolicy(fields.get("Policy"))
            : null;
    Duration length =
        sessionDuration(
            fields.getOrDefault("DurationSeconds", "" + DEFAULT_SECONDS),
            isSignOn ? Session.MAX_DURATION_FOR_PERSON : Session.MAX_DURATION);
    Optional<Claims> person = isSignOn ? Optional.of(identify(fields)) : Optional.empty();
    Session.Owner owner =
        person
            .map(it -> signOns.signOn(it, provider.orElseThrow().settings()))
            .orElseGet(
                () -> Session.Owner.of(signatures.ofSts(request, body).token().orElseThrow()));
    Credential made = control.beginSession(request, owner, policy, length, random);

    Xml answer = Xml.of(action + "Response", NAMESPACE).begin(action + "Result");
    answer
        .begin("Credentials")
        .add("AccessKeyId", made.session().accessKey())
        .add("SecretAccessKey", made.session().secretKey())
        .add("SessionToken", made.session().token())
        .add("Expiration", made.expiresAt())
        .end("Credentials");
    answer
        .begin("AssumedRoleUser")
        .add("Arn", "arn:aws:sts::000000000000:assumed-role/kittenfs/" + made.name())
        .add("AssumedRoleId", made.id() + ":" + made.name())
        .end("AssumedRoleUser");
    person.ifPresent(it -> answer.add("SubjectFromWebIdentityToken", it.subject()));
    request.header("Cache-Control", "no-store");
    answer
        .end(action + "Result")
        .begin("ResponseMetadata")
        .add("RequestId", request.requestId())
        .end("ResponseMetadata")
        .write(request, 200);
  }

  private Claims identify(Map<String, String> fields) {
    try {
      return provider
          .orElseThrow(() -> invalid("This store has no --oidc-issuer."))
          .identify(
              fields.getOrDefault("WebIdentityToken", "").strip(),
              fields.getOrDefault("WebIdentityAccessToken", "").strip());
    } catch (KittenException e) {
      throw new S3Error(
          400,
          e.code() == ErrorCode.UNAVAILABLE ? "IDPCommunicationError" : "InvalidIdentityToken",
          e.getMessage());
    }
  }

  private String compactPolicy(String document) {
    JsonNode policy;
    String compact;
    try {
      policy = PolicyStatement.read(document.getBytes(StandardCharsets.UTF_8));
      compact = policy.toString();
      if (compact.getBytes(StandardCharsets.UTF_8).length > MAX_POLICY_BYTES) {
        throw new S3Error(
            400,
            "PackedPolicyTooLarge",
            "The policy of a session has at most " + MAX_POLICY_BYTES + " bytes.");
      }
      UserPolicy.check(compact);
    } catch (KittenException e) {
      throw new S3Error(400, "MalformedPolicyDocument", e.getMessage());
    }
    if (Misread.policy(policy)) {
      changes.upgrade().require();
    }
    return compact;
  }

  private static Duration sessionDuration(String seconds, Duration max) {
    return Optional.ofNullable(Ints.tryParse(seconds))
        .filter(it -> it >= MIN_SECONDS && it <= max.toSeconds())
        .map(Duration::ofSeconds)
        .orElseThrow(() ->
            invalid("DurationSeconds is from " + MIN_SECONDS + " to " + max.toSeconds() + "."));
  }

  private static S3Error invalid(String message) {
    return new S3Error(400, "InvalidParameterValue", message);
  }
}
