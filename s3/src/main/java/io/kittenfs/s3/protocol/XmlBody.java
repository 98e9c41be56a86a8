package io.kittenfs.s3.protocol;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Reads the XML in the bodies of requests. */
public final class XmlBody {
  /** The longest document of a setting. */
  public static final int MAX_TREE_BYTES = 256 << 10;

  private static final int MAX_DEPTH = 8;

  private XmlBody() {}

  /**
   * Reads all elements of a name, each as the texts of its children.
   *
   * @param childNames the names that matter; each element must have the first of them
   * @param maxElements how many elements are allowed; one at least is required
   */
  public static List<Map<String, String>> read(
      byte[] document, String elementName, List<String> childNames, int maxElements) {

    List<Map<String, String>> found;
    try {
      found = read(open(document), elementName, childNames, maxElements);
    } catch (XMLStreamException e) {
      throw malformed();
    }
    if (found.isEmpty()
        || found.size() > maxElements
        || found.stream().anyMatch(each -> !each.containsKey(childNames.get(0)))) {
      throw new S3Error(
          400,
          "MalformedXML",
          "List 1 to "
              + maxElements
              + " elements "
              + elementName
              + " with their "
              + childNames.get(0)
              + ".");
    }
    return found;
  }

  private static List<Map<String, String>> read(
      XMLStreamReader xml, String elementName, List<String> childNames, int maxElements)
      throws XMLStreamException {
    List<Map<String, String>> found = new ArrayList<>();
    while (xml.hasNext() && found.size() <= maxElements) {
      if (xml.next() == XMLStreamConstants.START_ELEMENT) {
        if (xml.getLocalName().equals(elementName)) {
          found.add(new HashMap<>());
        } else if (!found.isEmpty() && childNames.contains(xml.getLocalName())) {
          found.get(found.size() - 1).put(xml.getLocalName(), xml.getElementText());
        }
      }
    }
    return found;
  }

  /** An element with its text, or its children. */
  public record Element(String name, String text, List<Element> children) {
    /** The only child of this name, if there is one. */
    public Optional<Element> child(String childName) {
      List<Element> found =
          children.stream().filter(child -> child.name.equals(childName)).toList();
      if (found.size() > 1) {
        throw malformed();
      }
      return found.stream().findAny();
    }

    public Optional<String> text(String child) {
      return child(child).map(Element::text);
    }

    /** A child that is true or false; false if it is missing. */
    public boolean flag(String child) {
      String value = text(child).orElse("false").strip();
      if (!value.matches("(?i)true|false")) {
        throw malformed();
      }
      return Boolean.parseBoolean(value);
    }

    /**
     * Whether this element asks for nothing: it and all its children are empty, false or Disabled.
     */
    public boolean isOff() {
      return Set.of("", "false", "Disabled").contains(text.strip())
          && children.stream().allMatch(Element::isOff);
    }

    /**
     * Refuses children with other names, unless they are switched off.
     *
     * @param elementDescription a description of this element for the error message, such as "a
     *     lock"
     */
    public void refuseUnknownChildren(String elementDescription, String... knownNames) {
      for (Element child : children) {
        if (!List.of(knownNames).contains(child.name) && !child.isOff()) {
          throw S3Error.notImplemented(elementDescription + " with " + child.name);
        }
      }
    }
  }

  /** Reads a whole document of a setting, with this outermost element. */
  public static Element tree(byte[] document, String root) {
    if (document.length > MAX_TREE_BYTES || !hasRoot(document, root)) {
      throw new S3Error(400, "MalformedXML", "The body must be a " + root + " of at most 256 KiB.");
    }
    try {
      XMLStreamReader xml = open(document);
      xml.nextTag();
      return element(xml);
    } catch (XMLStreamException e) {
      throw malformed();
    }
  }

  private static Element element(XMLStreamReader xml) throws XMLStreamException {
    String name = xml.getLocalName();
    StringBuilder text = new StringBuilder();
    List<Element> children = new ArrayList<>();
    while (xml.next() != XMLStreamConstants.END_ELEMENT) {
      if (xml.isStartElement()) {
        children.add(element(xml));
      } else if (xml.isCharacters()) {
        text.append(xml.getText());
      }
    }
    return new Element(name, text.toString(), children);
  }

  /** Whether a body is a document with this outermost element. */
  public static boolean hasRoot(byte[] document, String element) {
    try {
      XMLStreamReader xml = open(document);
      xml.nextTag();
      return xml.getLocalName().equals(element);
    } catch (XMLStreamException e) {
      return false;
    }
  }

  /** Whether a document has this element with the text {@code true}. */
  public static boolean isTrue(byte[] document, String element) {
    try {
      XMLStreamReader xml = open(document);
      while (xml.hasNext()) {
        if (xml.next() == XMLStreamConstants.START_ELEMENT && xml.getLocalName().equals(element)) {
          return Boolean.parseBoolean(xml.getElementText().strip());
        }
      }
      return false;
    } catch (XMLStreamException e) {
      throw malformed();
    }
  }

  private static XMLStreamReader open(byte[] document) throws XMLStreamException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH + 1);
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    return factory.createXMLStreamReader(new ByteArrayInputStream(document));
  }

  public static S3Error malformed() {
    return new S3Error(400, "MalformedXML", "The body is not the expected XML.");
  }
}
