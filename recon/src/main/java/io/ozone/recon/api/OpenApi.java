package io.ozone.recon.api;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Describes the routes in OpenAPI 3.0, from their declarations and the records that they answer with. */
final class OpenApi {
    private OpenApi() {}

    static ObjectNode of(List<Route<?>> routes) {
        ObjectNode document = JsonNodeFactory.instance.objectNode().put("openapi", "3.0.3");
        document.putObject("info")
                .put("title", "Ozone Recon")
                .put("version", "v1")
                .put("description", "Sizes are bytes. Times are milliseconds since 1970 unless they are text.");
        document.putArray("servers").addObject().put("url", Api.ROOT);
        ObjectNode paths = document.putObject("paths");
        routes.forEach(route -> describe(route, paths.putObject(route.path()).putObject("get")));
        return document;
    }

    private static void describe(Route<?> route, ObjectNode operation) {
        ArrayNode parameters = operation.put("summary", route.summary()).putArray("parameters");
        for (Parameter<?> parameter : route.parameters()) {
            boolean inPath = route.path().contains("{" + parameter.name() + "}");
            ObjectNode schema = parameters
                    .addObject()
                    .put("name", parameter.name())
                    .put("in", inPath ? "path" : "query")
                    .put("required", inPath)
                    .put("description", parameter.doc())
                    .putObject("schema")
                    .put("type", parameter.type());
            if (!inPath) {
                schema.putPOJO("default", parameter.fallback());
            }
        }
        ObjectNode responses = operation.putObject("responses");
        describe(
                route.type(),
                responses
                        .putObject("200")
                        .put("description", route.summary())
                        .putObject("content")
                        .putObject("application/json")
                        .putObject("schema"));
        responses.putObject("default").put("description", "The reason, as text; 503 = ask again later");
    }

    private static void describe(Type type, ObjectNode schema) {
        if (type instanceof ParameterizedType generic) {
            Type inner = generic.getActualTypeArguments()[0];
            describe(
                    inner,
                    generic.getRawType() == Optional.class
                            ? schema.put("nullable", true)
                            : schema.put("type", "array").putObject("items"));
            return;
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isArray()) {
            describe(plain.getComponentType(), schema.put("type", "array").putObject("items"));
        } else if (plain.isRecord()) {
            ObjectNode properties = schema.put("type", "object").putObject("properties");
            for (RecordComponent field : plain.getRecordComponents()) {
                describe(field.getGenericType(), properties.putObject(field.getName()));
            }
        } else if (plain.isEnum()) {
            schema.put("type", "string").putPOJO("enum", plain.getEnumConstants());
        } else if (plain == String.class) {
            schema.put("type", "string");
        } else if (plain == boolean.class) {
            schema.put("type", "boolean");
        } else if (plain == int.class) {
            schema.put("type", "integer").put("format", "int32");
        } else if (plain == long.class || plain == Long.class) {
            schema.put("type", "integer").put("format", "int64");
        } else {
            throw new IllegalArgumentException("no schema for " + type);
        }
    }
}
