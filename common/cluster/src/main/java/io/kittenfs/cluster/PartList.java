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

  PartList(List<ValuePart> parts) {
    this.list = WireJson.write(parts);
  }

  @Override
  public long contentLength() {
    return list.length;
  }

  /** The owner may need long, and reports its progress only for such a body. */
  @Override
  public boolean expectContinue() {
    return true;
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    out.write(list);
  }
}
