package io.kittenfs.app.imports;

import com.google.common.hash.Funnels;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.kittenfs.client.Body;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * A request body with the bytes of an imported version, which are verified while they are sent. If
 * they are damaged, the request is aborted.
 */
public final class ProvedBody implements Body {
  private final SourceVersion source;
  private volatile Proof proof = Proof.NONE;

  public ProvedBody(SourceVersion source) {
    this.source = source;
  }

  /**
   * How the bytes were verified: by a digest, by parity, or not at all. Valid once they have been
   * read.
   */
  public Proof proof() {
    return proof;
  }

  /** A body with the same bytes, which are read into memory now. */
  Body inMemory() throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream(Math.toIntExact(length()));
    writeTo(all);
    return Body.of(all.toByteArray());
  }

  public HashCode readSha256() throws IOException {
    Hasher hasher = Hashing.sha256().newHasher();
    writeTo(Funnels.asOutputStream(hasher));
    return hasher.hash();
  }

  @Override
  public long length() {
    return source.size();
  }

  @Override
  public boolean canSend() {
    return true;
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    proof = source.copyTo(out);
  }
}
