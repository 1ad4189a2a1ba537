package io.ozone.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Writer;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java API: {@code io.ozone.client}, and the types that its signatures name. */
@Tag("slow")
class ReleasedApiTest {
    @TempDir
    Path classes;

    @Test
    void aProgramWrittenForTheFirstReleaseCompiles() throws IOException, URISyntaxException {
        Path program = Path.of(ReleasedApiTest.class
                .getResource("/released/ClientProgram.java")
                .toURI());
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        List<String> options = List.of("-proc:none", "-Xmaxerrs", "1000", "-cp", classPath, "-d", classes.toString());
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        boolean compiled;
        try (StandardJavaFileManager files = compiler.getStandardFileManager(found, null, StandardCharsets.UTF_8)) {
            compiled = compiler.getTask(
                            Writer.nullWriter(), files, found, options, null, files.getJavaFileObjects(program))
                    .call();
        }
        assertThat(found.getDiagnostics())
                .filteredOn(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
                .extracting(
                        diagnostic -> "line " + diagnostic.getLineNumber() + ": " + diagnostic.getMessage(Locale.ROOT))
                .isEmpty();
        assertThat(compiled).isTrue();
    }
}
