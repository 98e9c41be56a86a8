package io.kittenfs.app.legacy;

import io.kittenfs.app.minio.drives.Ellipses;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.settings.ImportState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Finds the objects that KittenFS 1.2.0 has imported with wrong bytes, and repairs them. */
@Command(
    name = "repair-import",
    description = {
      "Compares imported objects with the drives of MinIO, and replaces wrong bytes.",
      "Run it once if KittenFS 1.2.0 imported several drives. The repair keeps version ids, timestamps, locks and anything written since the import. If a bucket has object lock, KITTEN_TOKEN must be the store's secret."
    })
public final class RepairImport extends ClientCommand {
  @Parameters(
      arity = "0..*",
      paramLabel = "DRIVE",
      description =
          "The drives of MinIO; stop MinIO first. Without the drives, the command can only name objects that do not match their own checksum.")
  private List<Path> drives = new ArrayList<>();

  @Option(names = "--dry-run", description = "Only name the wrong objects.")
  private boolean isDryRun;

  @Option(
      names = "--accept-loss",
      description =
          "Clear the problem in kittenfs status even if some objects are still wrong or could not be checked.")
  private boolean acceptsLoss;

  public RepairImport(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    // Fail early unless the token is an admin's: this request needs that permission. For any other
    // token, listings would silently omit entries.
    keys.ask(Call.of("GET", "/settings:backup"));
    RepairReport report = new RepairReport(messages());
    if (drives.isEmpty()) {
      new ImportSelfCheck(keys, report).run();
    } else {
      new ImportRepair(
              new MinioDrives(expandedDrives()),
              keys,
              report,
              context().clock().instant(),
              isDryRun)
          .run();
    }
    report.printSummary();
    report.requireNoFailure();
    if (isDryRun) {
      return report.isAllRight() ? 0 : CommandFailure.FAILED;
    }
    if (!report.isAllRight() && !acceptsLoss) {
      throw new CommandFailure(
          "Not everything is known to be right. Correct what is named above, and repeat this. To end the problem in kittenfs status without that, add --accept-loss.");
    }
    keys.ask(Call.of("POST", ImportState.MARK_COMPARED_PATH));
    return 0;
  }

  private List<Path> expandedDrives() {
    try {
      return Ellipses.expandAll(drives);
    } catch (KittenException e) {
      throw usageError(e.getMessage());
    }
  }
}
