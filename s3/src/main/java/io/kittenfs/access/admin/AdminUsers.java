package io.kittenfs.access.admin;

import com.google.common.collect.Comparators;
import io.kittenfs.access.Account;
import io.kittenfs.access.AccountChange;
import io.kittenfs.access.ChosenKeys;
import io.kittenfs.access.Credential;
import io.kittenfs.error.KittenException;
import io.kittenfs.s3.protocol.S3Error;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Answers {@code mc admin user}. Thread-safe. */
record AdminUsers(InstantSource clock, RandomGenerator random) {
  /** Creates a user without any rights. Clients only ever see its access key and secret key. */
  Credential newUser(ChosenKeys keys) {
    return Credential.ofUser(keys, clock.instant(), random);
  }

  /** Creates a user, or sets its password and enables it. */
  void add(AdminCall call) throws IOException {
    String name = call.parameter("accessKey");
    call.requireAdminOrUser(name);
    ChosenKeys keys = keys(name, call.sealedBodyField("secretKey").orElse(""));
    Credential user = call.token(name).orElseGet(() -> newUser(keys));
    if (!user.is(Credential.Kind.USER) || call.sealedBodyField("policy").isPresent()) {
      throw new S3Error(
          403,
          "XMinioInvalidIAMCredentials",
          "A user needs a name that neither root nor another token has, and gets policies by attaching them.");
    }
    Credential changed = user.withPassword(keys.secretKey(), random);
    call.apply(
        AccountChange.of(
            user.id().equals(call.sender().id())
                ? changed
                : withStatus(call, changed, call.sealedBodyField("status").orElse("enabled"))));
    call.answerWithStatus(200);
  }

  static Credential withStatus(AdminCall call, Credential token, String status) {
    if (!status.matches("enabled|disabled|on|off")) {
      throw AdminCall.invalid("The status is enabled or disabled.");
    }
    return token.with(
        token
            .account()
            .withStatus(status.matches("disabled|off"), call.sender().has(Credential.Right.ADMIN)));
  }

  void setStatus(AdminCall call) {
    call.apply(AccountChange.of(withStatus(call, requestedUser(call), call.parameter("status"))));
    call.answerWithStatus(200);
  }

  void remove(AdminCall call) {
    call.apply(AccountChange.deleting(requestedUser(call)));
    call.answerWithStatus(200);
  }

  private static Credential requestedUser(AdminCall call) {
    Credential user = call.user(call.parameter("accessKey"));
    if (user.id().equals(call.sender().id())) {
      throw AdminCall.invalid("A user cannot disable or remove itself.");
    }
    return user;
  }

  void info(AdminCall call) throws IOException {
    call.requireAdminOrUser(call.parameter("accessKey"));
    call.answer(describe(call.user(call.parameter("accessKey"))));
  }

  void list(AdminCall call) throws IOException {
    call.answerSealed(
        call.tokens()
            .filter(it -> it.is(Credential.Kind.USER))
            .collect(Collectors.toMap(Credential::accessKey, AdminUsers::describe)));
  }

  private static Map<String, Object> describe(Credential user) {
    return Map.of(
        "status",
        user.account().is(Account.Flag.DISABLED) ? "disabled" : "enabled",
        "policyName",
        String.join(",", user.account().policies()),
        "memberOf",
        user.account().groups(),
        "updatedAt",
        Comparators.max(user.createdAt(), Instant.ofEpochMilli(user.account().revision())));
  }

  static ChosenKeys keys(String accessKey, String secretKey) {
    try {
      return ChosenKeys.forToken(accessKey, secretKey);
    } catch (KittenException e) {
      throw new S3Error(
          400,
          "XMinioAdminInvalid" + (ChosenKeys.canBeAccessKey(accessKey) ? "SecretKey" : "AccessKey"),
          e.getMessage());
    }
  }
}
