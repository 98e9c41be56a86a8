package io.kittenfs.browser;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIf;

/** Skips tests where Chromium or its driver is not installed. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf(
    value = "io.kittenfs.browser.Chromium#isInstalled",
    disabledReason = "needs chromium and its chromedriver on the PATH")
@interface NeedsChromium {}
