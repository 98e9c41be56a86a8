package io.kittenfs.commands.restic;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.common.io.ByteSource;
import io.kittenfs.commands.Display;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.bouncycastle.crypto.generators.SCrypt;

/** A file with the key of a repository, encrypted by a password. */
record KeyFile(
    Instant created,
    String username,
    String hostname,
    String kdf,
    @JsonProperty("N") int cost,
    @JsonProperty("r") int blockSize,
    @JsonProperty("p") int rounds,
    byte[] salt,
    byte[] data) {

  private static final String SCRYPT = "scrypt";
  private static final int BLOCK_SIZE = 8;
  private static final int ROUNDS = 3;

  /** With this cost, scrypt takes 32 MiB, as it does in restic. */
  static final int DEFAULT_COST = 1 << 15;

  /** The file is not authenticated, so it must not be able to ask for any amount of work. */
  private static final int MAX_ROUNDS = 64;

  static KeyFile of(CipherKey key, String password, int cost, Surroundings around)
      throws IOException {
    byte[] salt = around.randomBytes(64);
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    derive(password, salt, cost, BLOCK_SIZE, ROUNDS)
        .seal(ByteSource.wrap(Repository.JSON.writeValueAsBytes(key)), data, around.random());
    return new KeyFile(
        around.clock().instant(),
        "kittenfs",
        "kittenfs",
        SCRYPT,
        cost,
        BLOCK_SIZE,
        ROUNDS,
        salt,
        data.toByteArray());
  }

  /** Whether the fields are there, and ask for work that restic could have chosen. */
  boolean isUsable() {
    return SCRYPT.equals(kdf)
        && salt != null
        && data != null
        && cost > 1
        && Integer.bitCount(cost) == 1
        && blockSize > 0
        && rounds > 0
        && rounds <= MAX_ROUNDS;
  }

  /** The key of the repository; empty if the password is that of another file. */
  Optional<CipherKey> open(String password) throws IOException {
    long memory = 128L * cost * blockSize;
    if (memory > Runtime.getRuntime().maxMemory() / 2) {
      throw new IOException(
          "Opening the repository takes %s of memory. Give Java at least twice that, with JAVA_OPTS=-Xmx…"
              .formatted(Display.size(memory)));
    }
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    return derive(password, salt, cost, blockSize, rounds).unseal(ByteSource.wrap(data), json)
        ? Optional.of(Repository.JSON.readValue(json.toByteArray(), CipherKey.class))
        : Optional.empty();
  }

  private static CipherKey derive(
      String password, byte[] salt, int cost, int blockSize, int rounds) {
    return CipherKey.of(
        SCrypt.generate(
            password.getBytes(StandardCharsets.UTF_8),
            salt,
            cost,
            blockSize,
            rounds,
            CipherKey.KEY_BYTES));
  }
}
