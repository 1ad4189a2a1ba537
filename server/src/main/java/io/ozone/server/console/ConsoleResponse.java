package io.ozone.server.console;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/** The response of a console page. */
public record ConsoleResponse(int status, String contentType, Map<String, String> headers, Body body) {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** Writes the content; may stream. */
    public interface Body {
        void writeTo(OutputStream out) throws IOException;
    }

    public static ConsoleResponse text(String text) {
        return text(200, text);
    }

    public static ConsoleResponse text(int status, String text) {
        return of(status, "text/plain;charset=utf-8", text);
    }

    public static ConsoleResponse html(String html) {
        return of(200, "text/html;charset=utf-8", html);
    }

    /** Maps, lists, records and plain values, as JSON. */
    public static ConsoleResponse json(Object value) {
        return of(200, "application/json", JSON.writerWithDefaultPrettyPrinter().writeValueAsString(value));
    }

    public static ConsoleResponse of(int status, String contentType, String content) {
        byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
        return new ConsoleResponse(status, contentType, Map.of(), out -> out.write(bytes));
    }

    public ConsoleResponse withHeader(String name, String value) {
        Map<String, String> more = new TreeMap<>(headers);
        more.put(name, value);
        return new ConsoleResponse(status, contentType, more, body);
    }
}
