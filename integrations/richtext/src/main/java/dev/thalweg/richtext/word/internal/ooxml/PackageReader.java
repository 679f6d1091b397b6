package dev.thalweg.richtext.word.internal.ooxml;

import dev.thalweg.richtext.internal.InputLimits;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/** Finds the parts of a file through their relationships, and parses them within the limits. It fetches nothing. */
public final class PackageReader {
    /* Text counts as one node for this many characters, which take about as much memory. */
    private static final int CHARACTERS_PER_NODE = 16;

    /** @param target the name of a part, or the URL of something external */
    public record Relationship(String type, String target, boolean external) {
        static final Relationship NONE = new Relationship("", "", true);

        /** Returns the end of the type, in which the two forms of the standard agree. */
        public String kind() {
            return type.substring(type.lastIndexOf('/') + 1);
        }
    }

    public final Archive archive;
    /** The name of the part with the text. */
    public final String main;
    private final XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    private final Map<String, Map<String, Relationship>> relationships = new HashMap<>();
    private long xmlBytes;
    private long nodes;

    public PackageReader(byte[] file) {
        this(new Archive(file));
    }

    /** Each reader counts what it reads against the limits, so a second pass needs one of its own. */
    public PackageReader(Archive archive) {
        this.archive = archive;
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        // These differ between JDKs, and count each &amp;. The limits of this class apply instead.
        for (String limit : List.of("maxElementDepth", "maxGeneralEntitySizeLimit", "totalEntitySizeLimit")) {
            factory.setProperty("jdk.xml." + limit, "0");
        }
        main = find("", "officeDocument");
        if (main.isEmpty()) {
            throw new IllegalArgumentException("the file is no .docx: it is a ZIP archive without a Word document");
        }
    }

    /** Returns the name of the part that has the relationships of a part, or of the file for the empty name. */
    public static String relationshipsOf(String part) {
        int folder = part.lastIndexOf('/') + 1;
        return part.substring(0, folder) + "_rels/" + part.substring(folder) + ".rels";
    }

    /** Returns the relationships of a part by their ids. */
    public Map<String, Relationship> relationships(String part) {
        return relationships.computeIfAbsent(part, key -> {
            Map<String, Relationship> found = new LinkedHashMap<>();
            String name = relationshipsOf(part);
            for (Element each : (archive.has(name) ? read(name) : Element.NONE).children()) {
                boolean external = each.get("TargetMode").equals("External") || each.get("Type").endsWith("/hyperlink");
                found.put(each.get("Id"), new Relationship(each.get("Type"),
                        external ? each.get("Target") : resolve(part, each.get("Target")), external));
            }
            return found;
        });
    }

    public Relationship relationship(String part, String id) {
        return relationships(part).getOrDefault(id, Relationship.NONE);
    }

    private static String resolve(String part, String target) {
        Deque<String> path = new ArrayDeque<>();
        String folder = target.startsWith("/") ? "" : part.substring(0, part.lastIndexOf('/') + 1);
        for (String segment : Xml.cut(folder + target, 1_000).split("[/\\\\]", -1)) {
            if (segment.equals("..")) {
                path.pollLast();
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                path.add(segment);
            }
        }
        return String.join("/", path);
    }

    /** Returns the name of the first related part of a kind, or the empty string. */
    public String find(String part, String kind) {
        return relationships(part).values().stream().filter(each -> !each.external && each.kind().equals(kind))
                .map(Relationship::target).findFirst().orElse("");
    }

    /** Reads the part of a kind that belongs to the text, if there is one. */
    public Element related(String kind) {
        return read(find(main, kind));
    }

    /** Returns the root of a part, or none for the empty name. */
    public Element read(String part) {
        return part.isEmpty() ? Element.NONE : parse(part, null);
    }

    /** Returns the bytes of a part that counts as XML for the limits. */
    public byte[] bytes(String part) {
        count(part);
        return archive.read(part);
    }

    /** Passes on the paragraphs and tables of the text one by one, so that they are never all in memory. */
    public void readBody(Consumer<Element> blocks) {
        Element root = parse(main, blocks);
        if (!root.is("document")) {
            throw new IllegalArgumentException("the file is no .docx: it has a " + Xml.printable(root.name()));
        }
    }

    private void count(String part) {
        xmlBytes += archive.size(part);
        Limit.XML.check(xmlBytes);
    }

    private Element parse(String part, @Nullable Consumer<Element> blocks) {
        count(part);
        try (Archive.Content content = archive.open(part)) {
            content.beginTag();
            return new Parser(content, blocks).root();
        } catch (XMLStreamException | IOException e) {
            throw Archive.damaged(Xml.printable(part) + " is not well-formed XML", e);
        }
    }

    /* The parser would print errors of its own decoder to the console. */
    private static InputStreamReader decoded(InputStream content) throws IOException {
        InputStream bytes = new BufferedInputStream(content);
        bytes.mark(1);
        int first = bytes.read();
        bytes.reset();
        bytes.skipNBytes(first == 0xEF ? 3 : 0);
        return new InputStreamReader(bytes, Xml.charset(first).newDecoder());
    }

    private final class Parser {
        private final Archive.Content content;
        private final XMLStreamReader reader;
        private final @Nullable Consumer<Element> blocks;
        /* The reader keeps each name that it has seen. */
        private final Set<String> names = new HashSet<>();
        private int elements;

        Parser(Archive.Content content, @Nullable Consumer<Element> blocks) throws XMLStreamException, IOException {
            this.content = content;
            this.blocks = blocks;
            reader = factory.createXMLStreamReader(decoded(content));
        }

        Element root() throws XMLStreamException {
            Element root = Element.NONE;
            while (reader.hasNext()) {
                root = next() == XMLStreamConstants.START_ELEMENT ? element(1) : root;
            }
            return root;
        }

        private int next() throws XMLStreamException {
            content.beginTag();
            int event = reader.next();
            if (event == XMLStreamConstants.DTD) {
                throw new IllegalArgumentException("the file has a DTD, which a .docx must not have");
            } else if (event == XMLStreamConstants.PROCESSING_INSTRUCTION) {
                name("", reader.getPITarget());
            }
            return event;
        }

        private String name(@Nullable String prefix, String local) {
            names.add("w".equals(prefix) ? local : prefix + ":" + local);
            Limit.NAMES.check(names.size());
            return local;
        }

        private void hold(int characters) {
            nodes += 1 + characters / CHARACTERS_PER_NODE;
            Limit.NODES.check(nodes);
        }

        private List<String> attributes() {
            for (int i = 0; i < reader.getNamespaceCount(); i++) {
                name(reader.getNamespacePrefix(i), String.valueOf(reader.getNamespaceURI(i)));
            }
            List<String> attributes = new ArrayList<>();
            for (int i = 0; i < reader.getAttributeCount(); i++) {
                String name = name(reader.getAttributePrefix(i), reader.getAttributeLocalName(i));
                if (!name.startsWith("rsid")) {
                    attributes.add(name);
                    attributes.add(reader.getAttributeValue(i));
                    hold(attributes.getLast().length());
                }
            }
            return List.copyOf(attributes);
        }

        private Element element(int depth) throws XMLStreamException {
            InputLimits.checkElementDepth(depth);
            hold(0);
            int index = elements++;
            String name = name(reader.getPrefix(), reader.getLocalName());
            List<String> attributes = attributes();
            List<Element> children = new ArrayList<>();
            StringBuilder text = new StringBuilder();
            while (next() != XMLStreamConstants.END_ELEMENT) {
                if (reader.isStartElement() && blocks != null && depth == 2 && name.equals("body")) {
                    long before = nodes;
                    Element block = element(depth + 1);
                    long own = nodes - before;
                    blocks.accept(block);
                    nodes -= own;
                } else if (reader.isStartElement()) {
                    children.add(element(depth + 1));
                } else if (reader.isCharacters() && children.isEmpty()) {
                    if (name.equals("t") || name.equals("delText")) {
                        InputLimits.STANDARD.checkLength((long) text.length() + reader.getTextLength());
                    }
                    hold(reader.getTextLength());
                    text.append(reader.getTextCharacters(), reader.getTextStart(), reader.getTextLength());
                }
            }
            return new Element(name, attributes, List.copyOf(children), text.isEmpty() ? "" : text.toString(), index);
        }
    }
}
