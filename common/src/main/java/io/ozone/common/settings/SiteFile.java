package io.ozone.common.settings;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Reads the properties of a Hadoop-style XML settings file and of the files that it includes by XInclude.
 *
 * <p>As in Hadoop's {@code Configuration}, a property may stand anywhere in the file, its parts may be attributes,
 * and an empty value counts as none. Only files of this host are included, and no entity is expanded.
 */
final class SiteFile {
    /** @param value null when the property has none */
    record Property(String name, String value, boolean isFinal, String place) {}

    /** The content of the files. The remarks list elements without effect. */
    record Content(List<Property> properties, List<String> remarks) {}

    private static final int MAX_DEPTH = 20;
    private static final int MAX_FILES = 1000;
    private static final int MAX_BYTES = 32 << 20;
    private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+:.*");

    private final XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    private final List<Property> properties = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private final Deque<Path> open = new ArrayDeque<>();
    private int files;
    private int bytes;

    private SiteFile() {
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        // Without a reporter, the JDK also prints the errors that it throws.
        factory.setXMLReporter((message, type, related, location) -> {});
    }

    static Content read(Path file) {
        SiteFile site = new SiteFile();
        site.include(file);
        return new Content(site.properties, site.remarks);
    }

    private void include(Path file) {
        files++;
        open.addLast(file);
        XMLStreamReader reader = null;
        try {
            reader = reader(content(file));
            int before = properties.size();
            String top = "";
            while (reader.hasNext()) {
                if (reader.next() == XMLStreamConstants.START_ELEMENT) {
                    top = reader.getLocalName();
                    element(reader);
                }
            }
            if (!top.equals("configuration") && properties.size() == before) {
                throw failure("its top element is <%s>, not <configuration>, and it has no properties", top);
            }
        } catch (XMLStreamException e) {
            throw failure(e.getLocation(), "this is not well-formed XML: %s", reason(e));
        } catch (IOException e) {
            throw ErrorCode.CONFIGURATION.failure("%s can't be read: %s", file, cause(e));
        }
        open.removeLast();
    }

    private byte[] content(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(MAX_BYTES - bytes + 1);
            bytes += content.length;
            if (bytes > MAX_BYTES) {
                throw failure("settings of more than %d MB are not read", MAX_BYTES >> 20);
            }
            return content;
        }
    }

    /**
     * A byte-order mark overrides the declared encoding, because editors that convert a file do not change its first
     * line.
     */
    private XMLStreamReader reader(byte[] content) throws XMLStreamException {
        if (TextFile.hasByteOrderMark(content)) {
            return factory.createXMLStreamReader(new StringReader(TextFile.decodeLeniently(content)));
        }
        return factory.createXMLStreamReader(new ByteArrayInputStream(content));
    }

    /** Reads the current element to its end. */
    private void element(XMLStreamReader reader) throws XMLStreamException {
        switch (reader.getLocalName()) {
            case "property" -> property(reader);
            case "include" -> include(reader);
            case "name", "value" -> {
                remark(
                        reader.getLocation(),
                        "<%s> stands outside a <property> and has no effect",
                        reader.getLocalName());
                skip(reader);
            }
            default -> elements(reader);
        }
    }

    private void elements(XMLStreamReader reader) throws XMLStreamException {
        while (reader.next() != XMLStreamConstants.END_ELEMENT) {
            if (reader.getEventType() == XMLStreamConstants.START_ELEMENT) {
                element(reader);
            }
        }
    }

    private void property(XMLStreamReader reader) throws XMLStreamException {
        Location start = reader.getLocation();
        String name = reader.getAttributeValue(null, "name");
        String value = reader.getAttributeValue(null, "value");
        boolean hasValue = value != null;
        String isFinal = reader.getAttributeValue(null, "final");
        while (reader.next() != XMLStreamConstants.END_ELEMENT) {
            if (reader.getEventType() != XMLStreamConstants.START_ELEMENT) {
                continue;
            }
            switch (reader.getLocalName()) {
                case "name" -> name = text(reader);
                case "value" -> {
                    value = text(reader);
                    hasValue = true;
                }
                case "final" -> isFinal = text(reader);
                // description, tag, source: for people, and of any form
                default -> skip(reader);
            }
        }
        if (name == null || name.isBlank()) {
            throw failure(start, "a property has no <name>");
        }
        if (!hasValue) {
            remark(start, "%s has no <value> and no effect", name.strip());
        }
        properties.add(new Property(
                name.strip(),
                value == null || value.isEmpty() ? null : value.strip(),
                isFinal != null && Boolean.parseBoolean(isFinal.strip()),
                place(start)));
    }

    /** Text of the current element, without comments. */
    private String text(XMLStreamReader reader) throws XMLStreamException {
        String element = reader.getLocalName();
        StringBuilder text = new StringBuilder();
        while (reader.next() != XMLStreamConstants.END_ELEMENT) {
            switch (reader.getEventType()) {
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA, XMLStreamConstants.SPACE ->
                    text.append(reader.getText());
                case XMLStreamConstants.ENTITY_REFERENCE ->
                    throw failure(
                            reader.getLocation(),
                            "the entity &%s; is not expanded; write its text, or refer to a setting as ${NAME}",
                            reader.getLocalName());
                case XMLStreamConstants.START_ELEMENT ->
                    throw failure(
                            reader.getLocation(),
                            "there is a <%s> in a <%s>; write &lt; for a < that is part of the text",
                            reader.getLocalName(),
                            element);
                default -> {
                    // comments and processing instructions
                }
            }
        }
        return text.toString();
    }

    /** Reads the file that {@code href} names, or when it is missing, the content of {@code fallback}. */
    private void include(XMLStreamReader reader) throws XMLStreamException {
        Location start = reader.getLocation();
        String href = reader.getAttributeValue(null, "href");
        String parse = reader.getAttributeValue(null, "parse");
        if (href == null || href.isBlank()) {
            throw failure(start, "an include has no href: name the file there");
        }
        if (reader.getAttributeValue(null, "xpointer") != null || (parse != null && !parse.equals("xml"))) {
            throw failure(start, "whole files of settings are included: take out xpointer and parse");
        }
        Path file = target(start, href.strip());
        if (Files.exists(file)) {
            check(start, file);
            include(file);
            skip(reader);
            return;
        }
        boolean hasFallback = false;
        while (reader.next() != XMLStreamConstants.END_ELEMENT) {
            if (reader.getEventType() == XMLStreamConstants.START_ELEMENT) {
                hasFallback |= reader.getLocalName().equals("fallback");
                elements(reader);
            }
        }
        if (!hasFallback) {
            throw failure(start, "the included file %s is missing, and there is no fallback", file);
        }
    }

    private Path target(Location start, String href) {
        if (SCHEME.matcher(href).matches() && !href.regionMatches(true, 0, "file:", 0, 5)) {
            throw failure(start, "%s is not included: only files of this host are", href);
        }
        try {
            // Relative to the including file, whatever the working directory is.
            Path file = open.getLast().resolveSibling(Units.parsePath(href));
            return Files.exists(file) || !href.contains("%")
                    ? file
                    : open.getLast().resolveSibling(URI.create(href).getPath());
        } catch (IllegalArgumentException e) {
            throw failure(start, "'%s' is not the name of a file: %s", href, e.getMessage());
        }
    }

    private void check(Location start, Path file) {
        for (Path outer : open) {
            if (isSame(outer, file)) {
                throw failure(
                        start,
                        "these files include each other: %s, %s",
                        open.stream().map(Path::toString).collect(Collectors.joining(", ")),
                        file);
            }
        }
        if (open.size() >= MAX_DEPTH || files >= MAX_FILES) {
            throw failure(
                    start, "includes go to %d files in all and %d within each other at most", MAX_FILES, MAX_DEPTH);
        }
    }

    private static boolean isSame(Path a, Path b) {
        try {
            return Files.isSameFile(a, b);
        } catch (IOException e) {
            // Reading the file reports the error.
            return false;
        }
    }

    private static void skip(XMLStreamReader reader) throws XMLStreamException {
        int open = 1;
        while (open > 0) {
            switch (reader.next()) {
                case XMLStreamConstants.START_ELEMENT -> open++;
                case XMLStreamConstants.END_ELEMENT -> open--;
                default -> {
                    // Text and comments of the element.
                }
            }
        }
    }

    private void remark(Location location, String message, Object... arguments) {
        remarks.add(place(location) + ": " + String.format(Locale.ROOT, message, arguments));
    }

    private String place(Location location) {
        return open.getLast() + (location == null ? "" : ", line " + location.getLineNumber());
    }

    private RuntimeException failure(Location location, String message, Object... arguments) {
        return ErrorCode.CONFIGURATION.failure(
                "%s: %s", place(location), String.format(Locale.ROOT, message, arguments));
    }

    private RuntimeException failure(String message, Object... arguments) {
        return failure((Location) null, message, arguments);
    }

    /** The parser's message without the line in which it reports the position. */
    private static String reason(XMLStreamException e) {
        String message = String.valueOf(e.getMessage());
        return message.contains("[xX][mM][lL]")
                ? "there is something before <?xml, which must be the first in a file"
                : message.substring(message.indexOf('\n') + 1).replaceFirst("^Message: ", "");
    }

    private static String cause(IOException e) {
        return e instanceof java.nio.file.NoSuchFileException ? "there is no such file" : e.getMessage();
    }
}
