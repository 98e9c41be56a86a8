package io.kittenfs.cluster;

import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.io.OutputStream;

/** A body that tells the owner of a key from which values it makes a new one. */
final class Instructions extends ReplayableBody {
  private final byte[] json;

  Instructions(Object document) {
    this.json = WireJson.write(document);
  }

  @Override
  public long contentLength() {
    return json.length;
  }

  /** The owner may need long, and reports its progress only for such a body. */
  @Override
  public boolean expectContinue() {
    return true;
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    out.write(json);
  }
}
