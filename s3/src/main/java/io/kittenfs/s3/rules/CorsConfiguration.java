package io.kittenfs.s3.rules;

import io.kittenfs.model.bucket.CorsRule;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.protocol.XmlBody;
import io.kittenfs.s3.protocol.XmlBody.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Translates between the CORS configuration of a bucket and its rules. */
public final class CorsConfiguration {
  private static final String ROOT = "CORSConfiguration";
  private static final String RULE = "CORSRule";
  private static final String ID = "ID";
  private static final String ORIGIN = "AllowedOrigin";
  private static final String METHOD = "AllowedMethod";
  private static final String HEADER = "AllowedHeader";
  private static final String EXPOSE_HEADER_ELEMENT = "ExposeHeader";
  private static final String MAX_AGE = "MaxAgeSeconds";
  private static final Set<String> ELEMENTS =
      Set.of(ID, ORIGIN, METHOD, HEADER, EXPOSE_HEADER_ELEMENT, MAX_AGE);
  private static final int MAX_RULES = 100;
  private static final int MAX_ID_LENGTH = 255;

  private CorsConfiguration() {}

  static Xml xml(List<CorsRule> rules) {
    Xml answer = Xml.of(ROOT);
    for (CorsRule rule : rules) {
      answer.begin(RULE);
      Optional.ofNullable(rule.id()).ifPresent(id -> answer.add(ID, id));
      rule.origins().forEach(origin -> answer.add(ORIGIN, origin));
      rule.methods().forEach(method -> answer.add(METHOD, method));
      rule.headers().forEach(name -> answer.add(HEADER, name));
      rule.exposed().forEach(name -> answer.add(EXPOSE_HEADER_ELEMENT, name));
      Optional.ofNullable(rule.maxAgeSeconds()).ifPresent(seconds -> answer.add(MAX_AGE, seconds));
      answer.end(RULE);
    }
    return answer;
  }

  public static List<CorsRule> parse(byte[] document) {
    List<Element> rules = XmlBody.tree(document, ROOT).children();
    if (rules.isEmpty() || rules.size() > MAX_RULES) {
      throw new S3Error(400, "MalformedXML", "List 1 to " + MAX_RULES + " elements " + RULE + ".");
    }
    return rules.stream().map(CorsConfiguration::parse).toList();
  }

  private static CorsRule parse(Element rule) {
    Optional<String> id = rule.text(ID).filter(text -> !text.isEmpty());
    Optional<String> seconds = rule.text(MAX_AGE).map(String::strip);
    if (!rule.name().equals(RULE)
        || !rule.children().stream()
            .allMatch(it -> ELEMENTS.contains(it.name()) && it.children().isEmpty())
        || texts(rule, ORIGIN).isEmpty()
        || texts(rule, METHOD).isEmpty()
        || id.filter(text -> text.length() > MAX_ID_LENGTH).isPresent()
        || seconds.filter(text -> !text.matches("[0-9]{1,9}")).isPresent()) {
      throw new S3Error(
          400,
          "MalformedXML",
          "A CORSRule needs an AllowedOrigin and an AllowedMethod. It may also have AllowedHeader, ExposeHeader, a number in MaxAgeSeconds, and an ID of up to 255 characters.");
    }
    return new CorsRule(
        id.orElse(null),
        texts(rule, ORIGIN),
        texts(rule, METHOD),
        texts(rule, HEADER),
        texts(rule, EXPOSE_HEADER_ELEMENT),
        seconds.map(Integer::valueOf).orElse(null));
  }

  private static List<String> texts(Element rule, String name) {
    return rule.children().stream()
        .filter(child -> child.name().equals(name))
        .map(child -> child.text().strip())
        .toList();
  }
}
