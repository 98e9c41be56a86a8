package io.kittenfs.cluster;

import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.io.OutputStream;

/**
 * A JSON body that names the stored values from which the owner of a key builds a new value, by
 * copying or joining them.
 */
final class BuildRequest extends ReplayableBody {
  private final byte[] json;

  BuildRequest(Object document) {
    this.json = WireJson.write(document);
  }

  @Override
  public long contentLength() {
    return json.length;
  }

  /**
   * Always true: the owner may need a long time to build the value, and it reports its progress
   * only for a request with {@code Expect: 100-continue}.
   */
  @Override
  public boolean expectContinue() {
    return true;
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    out.write(json);
  }
}
