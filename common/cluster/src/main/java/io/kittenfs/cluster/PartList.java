package io.kittenfs.cluster;

import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.wire.ValuePart;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** The list of parts that the owner of a key joins. */
final class PartList extends ReplayableBody {
  private final byte[] list;
  private final long bytes;

  /**
   * @param bytes how many the parts have together
   */
  PartList(List<ValuePart> parts, long bytes) {
    this.list = WireJson.write(parts);
    this.bytes = bytes;
  }

  @Override
  public long contentLength() {
    return list.length;
  }

  @Override
  public long storedLength() {
    return bytes;
  }

  /** The owner needs as long as for an upload of all parts. */
  @Override
  public boolean expectContinue() {
    return true;
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    out.write(list);
  }
}
