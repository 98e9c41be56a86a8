package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.model.cluster.ProblemType;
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
        .contains("The bucket brimming has", "kittenfs bucket info brimming");
    page.awaitText("Set one with kittenfs bucket set unlimited --quota SIZE.");

    change("PUT", "/kv:buckets/brimming/quota?quota_objects=none");
    change("PUT", "/kv:buckets/unlimited/quota?quota_bytes=1000000");
    page.awaitText("All is well");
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
                .every(part => part.textContent.includes('Wrong. Mend it.'));
            })));
            """,
            types);
    assertThat(shown).isEqualTo(types);
  }
}
