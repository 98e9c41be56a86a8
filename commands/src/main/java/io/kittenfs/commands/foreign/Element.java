package io.kittenfs.commands.foreign;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** An element of an XML answer, with its children in their order. */
record Element(String name, String text, List<Element> children) {
  static Element parse(byte[] document) throws IOException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    try {
      XMLStreamReader reader = factory.createXMLStreamReader(new ByteArrayInputStream(document));
      reader.nextTag();
      return read(reader);
    } catch (XMLStreamException e) {
      throw new IOException("the answer is no complete XML document", e);
    }
  }

  private static Element read(XMLStreamReader reader) throws XMLStreamException {
    String name = reader.getLocalName();
    StringBuilder text = new StringBuilder();
    List<Element> children = new ArrayList<>();
    while (reader.next() != XMLStreamConstants.END_ELEMENT) {
      if (reader.isStartElement()) {
        children.add(read(reader));
      } else if (reader.isCharacters()) {
        text.append(reader.getTextCharacters(), reader.getTextStart(), reader.getTextLength());
      }
    }
    return new Element(name, text.toString(), children);
  }

  /** The text of the first child with this name; empty if there is none. */
  String textOf(String childName) {
    for (Element child : children) {
      if (child.name.equals(childName)) {
        return child.text;
      }
    }
    return "";
  }

  /** The elements at a path of names below this one. */
  List<Element> all(String... path) {
    List<Element> found = List.of(this);
    for (String step : path) {
      found =
          found.stream()
              .flatMap(it -> it.children.stream())
              .filter(it -> it.name.equals(step))
              .toList();
    }
    return found;
  }
}
