package dev.thalweg.richtext.word.internal.ooxml;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.w3c.dom.ls.DOMImplementationLS;
import org.w3c.dom.ls.LSSerializer;
import org.xml.sax.SAXException;

/** A part of a template as a DOM, which keeps the namespaces and everything else that this package does not know. */
public record Dom(Element element) {
    public static Dom parse(byte[] xml) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            Element root = factory.newDocumentBuilder().parse(new ByteArrayInputStream(xml)).getDocumentElement();
            if (!Xml.MAIN.equals(root.getNamespaceURI())) {
                throw new IllegalArgumentException(
                        "the template must not be Strict Open XML; save it as an ordinary .docx");
            }
            root.setAttributeNS(XMLConstants.XMLNS_ATTRIBUTE_NS_URI, "xmlns:w", Xml.MAIN);
            return new Dom(root);
        } catch (ParserConfigurationException | SAXException | IOException e) {
            throw Archive.damaged("a part of the template is not well-formed XML", e);
        }
    }

    List<Dom> all(String name) {
        NodeList found = element.getElementsByTagNameNS(Xml.MAIN, name);
        return IntStream.range(0, found.getLength()).mapToObj(i -> new Dom((Element) found.item(i))).toList();
    }

    String get(String attribute) {
        return element.getAttributeNS(Xml.MAIN, attribute);
    }

    void set(String attribute, String value) {
        element.setAttributeNS(Xml.MAIN, "w:" + attribute, value);
    }

    void append(Dom child) {
        element.appendChild(element.getOwnerDocument().importNode(child.element, true));
    }

    /** Returns the XML before and after the first child with one of some names, or else the end of the content. */
    List<String> splitBefore(String... names) {
        String mark = UUID.randomUUID().toString();
        element.insertBefore(element.getOwnerDocument().createTextNode(mark), Stream.of(names)
                .flatMap(name -> all(name).stream()).map(Dom::element).findFirst().orElse(null));
        return List.of(toXml().split(mark, -1));
    }

    public String toXml() {
        LSSerializer serializer = ((DOMImplementationLS) element.getOwnerDocument().getImplementation())
                .createLSSerializer();
        serializer.getDomConfig().setParameter("xml-declaration", false);
        return serializer.writeToString(element);
    }
}
