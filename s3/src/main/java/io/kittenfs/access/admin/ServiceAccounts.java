package io.kittenfs.access.admin;

import com.google.common.base.CaseFormat;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.io.BaseEncoding;
import io.kittenfs.access.Account;
import io.kittenfs.access.AccountChange;
import io.kittenfs.access.ChosenKeys;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Session;
import io.kittenfs.access.policy.PolicyOfKey;
import io.kittenfs.s3.protocol.S3Error;
import java.io.IOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Answers {@code mc admin user svcacct} and {@code accesskey}. A service account is a token with a
 * parent. Thread-safe.
 */
record ServiceAccounts(AdminUsers users) {
  private static final int MAX_POLICY_BYTES = 4 << 10;
  private static final int MAX_NOTE_LENGTH = 256;
  private static final List<String> NOTE_FIELDS = List.of("name", "description", "comment");

  void add(AdminCall call) throws IOException {
    // The sender is checked before the body is read, because decrypting the body is costly.
    call.requireAdminOrUser(call.sender().accessKey());
    Credential parent = owner(call, call.sealedBodyField("targetUser").orElse(""));
    ChosenKeys keys =
        AdminUsers.keys(
            call.sealedBodyField("accessKey").orElseGet(() -> randomText(20)),
            call.sealedBodyField("secretKey").orElseGet(() -> randomText(40)));
    if (call.token(keys.accessKey()).isPresent()) {
      throw new S3Error(
          400,
          "XMinioIAMServiceAccountNotAllowed",
          "The access key " + keys.accessKey() + " is already taken.");
    }
    Credential made =
        withRequestedEdits(
            call, users.newUser(keys).asKeyOf(parent.id()), UnaryOperator.identity());
    call.applyToKey(
        made,
        AccountChange.of(
            parent.is(Credential.Kind.PERSON) || !call.sender().has(Credential.Right.ADMIN)
                ? made.named(parent.nameOfKey(made.name()))
                : made));
    call.answerSealed(
        Map.of(
            "credentials",
            Map.of(
                "accessKey",
                keys.accessKey(),
                "secretKey",
                keys.secretKey(),
                "expiration",
                expiryOf(made))));
  }

  private String randomText(int length) {
    byte[] bytes = new byte[length];
    users.random().nextBytes(bytes);
    return BaseEncoding.base32().encode(bytes).substring(0, length);
  }

  /** The expiry of a token. In MinIO's format, the start of 1970 stands for never. */
  private static Instant expiryOf(Credential token) {
    return Objects.requireNonNullElse(token.expiresAt(), Instant.EPOCH);
  }

  /**
   * @param name the owner's access key; empty text, or the access key of the sender's session,
   *     means the sender
   */
  private static Credential owner(AdminCall call, String name) {
    Session.Keys session = call.sender().session();
    String wanted =
        name.isEmpty() || (session != null && name.equals(session.accessKey()))
            ? call.sender().accessKey()
            : name;
    call.requireAdminOrUser(wanted);
    return call.token(wanted).orElseGet(() -> call.user(wanted));
  }

  /**
   * @param fieldNameInRequest maps the name of a field to its name in this request, such as policy
   *     to newPolicy
   */
  private Credential withRequestedEdits(
      AdminCall call, Credential token, UnaryOperator<String> fieldNameInRequest)
      throws IOException {
    Map<String, String> notes = new TreeMap<>(token.account().notes());
    for (String note : NOTE_FIELDS) {
      call.sealedBodyField(fieldNameInRequest.apply(note)).ifPresent(text -> notes.put(note, text));
    }
    if (notes.values().stream().anyMatch(text -> text.length() > MAX_NOTE_LENGTH)) {
      throw AdminCall.invalid(
          "A name or a description has at most " + MAX_NOTE_LENGTH + " characters.");
    }
    Account account =
        call.sealedBodyField(fieldNameInRequest.apply("policy"))
            .map(text -> withPolicy(token, text))
            .orElse(token.account());
    if (account.policy() != null
        && (!token.followsPolicies()
            || !account.policies().isEmpty()
            || !account.groups().isEmpty())) {
      throw AdminCall.invalid(
          "This token has rights of its own, so a policy would only add to them.");
    }
    Credential edited = token.with(account.withNotes(notes));
    Optional<Instant> end =
        call.sealedBodyField(fieldNameInRequest.apply("expiration")).map(this::parseExpiry);
    return end.isEmpty()
        ? edited
        : edited.expiringAt(end.filter(Instant.EPOCH::isBefore).orElse(null));
  }

  /** Gives a key a policy. The blank document gives it the rights of its parent instead. */
  private static Account withPolicy(Credential key, String document) {
    Optional<String> policy =
        document.startsWith("{") ? PolicyOfKey.of(document) : Optional.of(document);
    if (policy.isPresent()) {
      return key.account()
          .withPolicy(AdminPolicies.requireValidDocument(policy.get(), MAX_POLICY_BYTES));
    }
    // Programs send it with each change, which must not widen a key that has rights of its own.
    return key.account().policy() == null ? key.account() : key.account().withPolicy(null);
  }

  private Instant parseExpiry(String text) {
    try {
      Instant end = OffsetDateTime.parse(text).toInstant();
      if (!end.isAfter(Instant.EPOCH) || end.isAfter(users.clock().instant())) {
        return end;
      }
    } catch (DateTimeParseException e) {
      // A malformed time is refused below.
    }
    throw AdminCall.invalid("The expiry must be a time in the future.");
  }

  private static String parentOf(AdminCall call, Credential child) {
    return call.tokens()
        .filter(it -> it.id().equals(child.account().parent()))
        .map(Credential::accessKey)
        .findAny()
        .orElse("");
  }

  private static Credential requestedKey(AdminCall call) {
    Optional<Credential> found =
        call.token(call.parameter("accessKey")).filter(it -> it.account().parent() != null);
    call.requireAdminOrUser(found.map(it -> parentOf(call, it)).orElse(call.sender().accessKey()));
    return found.orElseThrow(() ->
        new S3Error(404, "XMinioInvalidIAMCredentials", "This service account does not exist."));
  }

  private static Credential requireChangeableKey(AdminCall call) {
    Credential key = requestedKey(call);
    call.sender().requireMayChange(key);
    return key;
  }

  void update(AdminCall call) throws IOException {
    Credential edited =
        withRequestedEdits(
            call,
            requireChangeableKey(call),
            name -> "new" + CaseFormat.LOWER_CAMEL.to(CaseFormat.UPPER_CAMEL, name));
    Credential withSecret =
        call.sealedBodyField("newSecretKey")
            .map(secret -> edited.withPassword(secret, users.random()))
            .orElse(edited);
    call.applyToKey(
        edited,
        AccountChange.of(
            call.sealedBodyField("newStatus")
                .map(status -> AdminUsers.withStatus(call, withSecret, status))
                .orElse(withSecret)));
    call.answerWithStatus(204);
  }

  void remove(AdminCall call) {
    Credential key = requireChangeableKey(call);
    call.applyToKey(key, AccountChange.deleting(key));
    call.answerWithStatus(204);
  }

  void info(AdminCall call) throws IOException {
    Credential token = requestedKey(call);
    Map<String, Object> facts = new TreeMap<>(describe(token, parentOf(call, token)));
    if (token.account().policy() == null) {
      facts.put("policy", InheritedPolicy.of(call, token));
    }
    if (token.expiresAt() == null) {
      // Unlike a list, this answer has no time that stands for never.
      facts.remove("expiration");
    }
    call.answerSealed(facts);
  }

  void list(AdminCall call) throws IOException {
    call.answerSealed(Map.of("accounts", childrenOf(call, owner(call, call.parameter("user")))));
  }

  void listByUser(AdminCall call) throws IOException {
    List<String> names = call.parameters("users");
    if (call.parameter("all").equals("true")) {
      if (!call.sender().has(Credential.Right.ADMIN)) {
        // The text must be exactly this: mc recognises it, and then asks for the sender's own
        // keys.
        throw S3Error.denied("Access Denied.");
      }
      names =
          call.tokens()
              .filter(it -> it.canOwnAccessKeys() || it.is(Credential.Kind.ROOT))
              .map(Credential::accessKey)
              .toList();
    }
    boolean hasChildren = !call.parameter("listType").matches("users-only|sts-only");
    call.answerSealed(
        Maps.toMap(
            names.isEmpty() ? List.of(call.sender().accessKey()) : names,
            name ->
                Map.of(
                    "serviceAccounts",
                    childrenOf(call, owner(call, name)).stream()
                        .filter(any -> hasChildren)
                        .toList())));
  }

  private static List<Map<String, Object>> childrenOf(AdminCall call, Credential parent) {
    return call.tokens()
        .filter(it -> parent.id().equals(it.account().parent()))
        .map(it -> describe(it, parent.accessKey()))
        .toList();
  }

  private static Map<String, Object> describe(Credential token, String parent) {
    Account account = token.account();
    return ImmutableMap.<String, Object>builder()
        .putAll(account.notes())
        .put("accessKey", token.accessKey())
        .put("parentUser", parent)
        .put("accountStatus", account.is(Account.Flag.DISABLED) ? "off" : "on")
        .put("impliedPolicy", account.is(Account.Flag.INHERITS))
        .put("policy", Strings.nullToEmpty(account.policy()))
        .put("expiration", expiryOf(token))
        .put("userType", "Service Account")
        .put("userProvider", "builtin")
        .buildOrThrow();
  }
}
