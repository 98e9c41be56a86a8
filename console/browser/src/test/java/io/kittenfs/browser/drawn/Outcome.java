package io.kittenfs.browser.drawn;

/**
 * What was seen of one action.
 *
 * @param planned the state when the last question appeared
 * @param before the state when it was answered; the second tab may have changed it
 * @param asked the texts of all questions
 * @param told the texts of all messages afterwards
 * @param hasTrouble whether a message reports that something was not done
 */
record Outcome(
    StoreState planned,
    StoreState before,
    StoreState after,
    String asked,
    String told,
    boolean hasTrouble) {

  /** Whether the question may be outdated. */
  boolean isDisturbed() {
    return !planned.equals(before);
  }

  boolean says(String words) {
    return asked.contains(words);
  }
}
