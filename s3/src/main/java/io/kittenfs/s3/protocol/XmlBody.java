package io.kittenfs.s3.protocol;

import com.google.common.collect.Streams;
import com.google.common.graph.Traverser;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    /**
     * All elements of a name, at any depth, each as the texts below it.
     *
     * @param textNames the names that matter; each element must have the first of them
     * @param maxElements how many elements are allowed; one at least is required
     */
    public List<Map<String, String>> list(
        String elementName, List<String> textNames, int maxElements) {
      List<Map<String, String>> found =
          all()
              .filter(it -> it.name.equals(elementName))
              .limit(maxElements + 1L)
              .map(it -> it.texts(textNames))
              .toList();
      if (found.isEmpty()
          || found.size() > maxElements
          || found.stream().anyMatch(each -> !each.containsKey(textNames.getFirst()))) {
        throw new S3Error(
            400,
            "MalformedXML",
            "List 1 to %d elements %s with their %s."
                .formatted(maxElements, elementName, textNames.getFirst()));
      }
      return found;
    }

    /** This element and all below it, in the order of the document. */
    private Stream<Element> all() {
      return Streams.stream(Traverser.forTree(Element::children).depthFirstPreOrder(this));
    }

    private Map<String, String> texts(List<String> names) {
      List<Element> named = all().filter(it -> names.contains(it.name)).toList();
      if (named.stream().anyMatch(it -> !it.children.isEmpty())) {
        throw malformed();
      }
      return named.stream()
          .collect(Collectors.toMap(Element::name, Element::text, (_, last) -> last));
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
    if (document.length > MAX_TREE_BYTES) {
      throw wrongDocument(root);
    }
    Element tree = tree(document);
    if (!tree.name().equals(root)) {
      throw wrongDocument(root);
    }
    return tree;
  }

  /** Reads a whole document, whatever its outermost element is. */
  public static Element tree(byte[] document) {
    return parse(document).orElseThrow(XmlBody::malformed);
  }

  /** The outermost element; empty if the bytes are not XML. */
  public static Optional<Element> parse(byte[] document) {
    try {
      XMLStreamReader xml = open(document);
      xml.nextTag();
      Element root = element(xml);
      // The parser refuses a second document only when it reaches it.
      while (xml.hasNext()) {
        xml.next();
      }
      return Optional.of(root);
    } catch (XMLStreamException e) {
      return Optional.empty();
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

  private static XMLStreamReader open(byte[] document) throws XMLStreamException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH + 1);
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    return factory.createXMLStreamReader(new ByteArrayInputStream(document));
  }

  private static S3Error wrongDocument(String root) {
    return new S3Error(400, "MalformedXML", "The body must be a " + root + " of at most 256 KiB.");
  }

  public static S3Error malformed() {
    return new S3Error(400, "MalformedXML", "The body is not the expected XML.");
  }
}
