package io.kittenfs.app.minio.repair;

import io.kittenfs.access.Account;
import io.kittenfs.app.minio.IamFiles;
import io.kittenfs.app.minio.MinioGroups;
import io.kittenfs.app.minio.drives.Findings;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.wire.TokenInfo;
import java.io.IOException;

/** Finds the members of disabled groups, to whom the import of 1.2.0 gave their other policies. */
final class DisabledGroups {
  private DisabledGroups() {}

  static void report(MinioDrives drives, RemoteKeys keys, RepairReport report) throws IOException {
    MinioGroups groups = new MinioGroups(new IamFiles(drives, Findings.IGNORED));
    if (groups.members().stream().allMatch(user -> groups.disabledOf(user).isEmpty())) {
      return;
    }
    for (TokenInfo user : keys.ask("/tokens", TokenInfo[].class)) {
      if (user.belongsToUser()
          && user.account() != null
          && !user.account().policies().isEmpty()
          && !user.is(Account.Flag.DISABLED)) {
        String name = user.token().accessKey();
        groups
            .disabledOf(name)
            .ifPresent(
                group ->
                    report.addDoubt(
                        "user " + name,
                        "has rights here, but had none in MinIO, where its group %s is disabled. To lock it out: mc admin user disable ALIAS %s"
                            .formatted(group, name)));
      }
    }
  }
}
