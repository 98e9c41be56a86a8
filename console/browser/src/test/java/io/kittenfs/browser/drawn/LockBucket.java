package io.kittenfs.browser.drawn;

import static io.kittenfs.browser.drawn.Items.bucketOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Gives a bucket with versions a lock, which its present objects get, too. */
record LockBucket(String subject, int days) implements Action {
  @Override
  public String kind() {
    return "lock bucket";
  }

  @Override
  public void start(ConsoleTab tab) {
    tab.open("buckets", "");
    tab.press("Settings of " + bucketOf(subject));
    tab.press("Versions and lock");
    tab.fill("Lock for", days + "d");
  }

  @Override
  public Settings settings(Outcome outcome) {
    Settings before = outcome.before().settings();
    ObjectNode locked = before.of(subject).deepCopy();
    locked
        .putObject("object_lock")
        .put("enabled", true)
        .put("mode", "compliance")
        .put("days", days)
        .put("renews", true);
    Map<String, JsonNode> buckets = new TreeMap<>(before.buckets());
    buckets.put(bucketOf(subject), locked);
    return new Settings(buckets, before.publicFolders());
  }

  @Override
  public boolean concernsHistoryOf(String key) {
    return key.startsWith(subject);
  }

  @Override
  public void check(Outcome outcome, List<Change> done) {
    assertThat(outcome.asked()).contains(bucketOf(subject), "That is final");
    outcome
        .after()
        .keysOf(subject)
        .forEach(
            key -> assertThat(outcome.after().lockOf(key).daysAfter()).as(key).isEqualTo(days));
  }

  @Override
  public int requests(StoreState state) {
    return 2;
  }
}
