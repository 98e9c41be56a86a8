package io.kittenfs.app.legacy;

import com.google.common.base.Joiner;
import com.google.common.collect.Lists;
import io.kittenfs.app.home.ThisProgram;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Translates the import records of earlier releases, and describes an import that needs a repair.
 */
public final class OldImports {
  /** Why an unfinished import that needs a repair must start again. */
  public static final String REASON_TO_START_OVER =
      "KittenFS 1.2.0 began this import, and may have stored wrong bytes.";

  private OldImports() {}

  /**
   * Translates the JSON of an import record. Only 1.2.0 wrote one without {@code unproved}. Its
   * fingerprint cannot be compared, and it may have joined the shards of several drives in the
   * wrong order. The repair of 1.3.0 added {@code compared} to such a record.
   */
  public static byte[] translate(byte[] stored) throws IOException {
    Map<?, ?> written = WireJson.read(stored, Map.class);
    Map<Object, Object> members = new HashMap<>(written);
    if (written.get("unproved") == null) {
      boolean hasSeveralDrives =
          written.get("drives") instanceof List<?> drives && drives.size() > 1;
      members.remove("fingerprint");
      members.put("unproved", 0);
      members.put("needs_repair", hasSeveralDrives && written.get("compared") == null);
    }
    members.putIfAbsent("needs_repair", false);
    return WireJson.write(members);
  }

  /** The problem of a store whose finished import from these drives needs a repair. */
  public static FoundProblem repairProblem(List<Path> drives) {
    return new FoundProblem(
        ProblemType.IMPORT_UNPROVED,
        FoundProblem.NO_SUBJECT,
        "KittenFS 1.2.0 imported this store from several drives of MinIO, so some objects may have wrong bytes.",
        drives.stream().anyMatch(MinioDrives::isDrive)
            ? "Keep MinIO's files. To compare and repair the objects, run: kittenfs repair-import "
                + Joiner.on(' ').join(Lists.transform(drives, ThisProgram::quoted))
            : "MinIO's files are no longer in "
                + Joiner.on(", ").join(drives)
                + ". Run kittenfs repair-import with a copy of those drives, or without arguments if there is none.");
  }
}
