package io.kittenfs.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.Person;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.http.RequestNotes.Sender;
import org.junit.jupiter.api.Test;

/** The history has only ASCII, and still gives back the name and the id of anybody. */
class NamesOfAuthorsTest {
  private static final String ID = "0123456789ab";

  @Test
  void anyNameFitsAndIsFoundAgain() {
    assertThat(Sender.isNamed(new Sender(ID, Person.tokenName("Иван")).author(), "sso:Петр"))
        .isFalse();
    Seeds.each(
        500,
        choices -> {
          String name =
              Person.tokenName(
                  choices.of(choices.text(1, 4), choices.text(1, 100), choices.ascii(1, 100)));
          String author = new Sender(ID, name).author();

          assertThat(author).matches("[ -~]{1,128}");
          assertThat(name).startsWith(Sender.nameIn(author));
          assertThat(Sender.isNamed(author, name) && Sender.isNamed(author, ID)).isTrue();
          assertThat(Sender.isNamed(author, name.substring(Person.TOKEN_NAME_PREFIX.length())))
              .isFalse();
          if (name.length() < 12) {
            assertThat(Sender.nameIn(author)).isEqualTo(name);
          }
        });
  }
}
