package io.kittenfs.app.legacy;

import io.kittenfs.access.Account;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.minio.IamFiles;
import io.kittenfs.app.minio.MinioGroups;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.wire.TokenInfo;
import java.io.IOException;

/**
 * Reports the users who belong to a disabled MinIO group. They had no rights in MinIO, but the
 * import of KittenFS 1.2.0 gave them the rights of their other policies.
 */
final class DisabledGroups {
  private DisabledGroups() {}

  static void report(MinioDrives drives, RemoteKeys keys, RepairReport report) throws IOException {
    MinioGroups groups = new MinioGroups(new IamFiles(drives, Findings.IGNORED));
    if (groups.members().stream().allMatch(user -> groups.disabledGroupOf(user).isEmpty())) {
      return;
    }
    for (TokenInfo user : keys.ask("/tokens", TokenInfo[].class)) {
      if (user.belongsToUser()
          && user.account() != null
          && !user.account().policies().isEmpty()
          && !user.is(Account.Flag.DISABLED)) {
        String name = user.token().accessKey();
        groups
            .disabledGroupOf(name)
            .ifPresent(group ->
                report.addFindingToCheck(
                    "user " + name,
                    "has rights here, but had none in MinIO, where its group %s is disabled. To lock it out: mc admin user disable ALIAS %s"
                        .formatted(group, name)));
      }
    }
  }
}
