package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.backup.BackupStatus;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The overview shows each problem and warning that the master reports, with its remedy. */
@NeedsChromium
class ProblemsOnTheOverviewIT extends WithAndWithoutSecret {
  @Test
  void aProblemAndAWarning() {
    change("POST", "/kv:buckets/unlimited?lock_days=1");
    change("POST", "/kv:buckets/brimming?quota_objects=1");
    cluster.put("brimming/a", "a", ADMIN);
    page.open("overview");
    page.awaitText("The store needs attention");
    assertThat(page.find(".banner").getText())
        .contains("brimming", "raise the quota", "Open Buckets");
    page.awaitText("Set a quota in the settings of that bucket. Open Buckets");
    assertThat(page.find("main").getText()).doesNotContain("kittenfs bucket", "--");

    change("PUT", "/kv:buckets/brimming/quota?quota_objects=none");
    change("PUT", "/kv:buckets/unlimited/quota?quota_bytes=1000000");
    page.awaitText("All is well");
  }

  @Test
  void theLastBackupOrThatThereAreNone() {
    page.open("overview");
    page.awaitText("The store makes no backups by itself.");
    assertThat(page.find(".backups a").getDomProperty("href"))
        .endsWith("/ui/manual?page=backup.md");

    BackupStatus.Backup last =
        new BackupStatus.Backup(Instant.parse("2026-06-15T12:00:00Z"), 12, 5_000_000);
    Object shown =
        browser.executeAsyncScript(
            """
            const [json, done] = arguments;
            import('/ui/health.js').then(({backupLine}) => done(backupLine(JSON.parse(json)).textContent));
            """,
            WireJson.text(new BackupStatus(BackupStatus.State.RUNNING, last)));
    assertThat(shown)
        .asString()
        .containsSubsequence(
            "last complete backup", "2026", "12 objects", "added 5", "MB", "is running");
  }

  @Test
  void ofEveryType() {
    List<String> types = Stream.of(ProblemType.values()).map(ProblemType::wireName).toList();
    page.open("overview");
    Object shown =
        browser.executeAsyncScript(
            """
            const [types, done] = arguments;
            import('/ui/health.js').then(({health, risks}) => done(types.filter(type => {
              const list = [{type, text: 'Wrong.', remedy: 'Mend it.'}];
              return [health({problems: list, replicas: 1}), risks({warnings: list})]
                .every(part => part.textContent.match(/Wrong\\. [A-Z]/));
            })));
            """,
            types);
    assertThat(shown).isEqualTo(types);
  }
}
