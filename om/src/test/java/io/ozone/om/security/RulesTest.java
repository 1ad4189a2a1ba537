package io.ozone.om.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmCommand.CommandCase;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmQuery.QueryCase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class RulesTest {
    private static final Path PAGE = Path.of("..", "docs", "reference", "access-rules.md");

    @Test
    void everyOperationHasARule() {
        assertThat(Rules.COMMANDS).containsOnlyKeys(EnumSet.complementOf(EnumSet.of(CommandCase.COMMAND_NOT_SET)));
        assertThat(Rules.QUERIES).containsOnlyKeys(EnumSet.complementOf(EnumSet.of(QueryCase.QUERY_NOT_SET)));
    }

    /** When this fails, the table in the page has to be replaced by the expected lines. */
    @Test
    void thePageHasTheSameTable() throws Exception {
        List<String> table = new ArrayList<>(List.of("| operation | needs |", "|---|---|"));
        Rules.COMMANDS.forEach(
                (which, rule) -> table.add(row(OmCommand.getDescriptor(), which.getNumber(), "Command", rule)));
        Rules.QUERIES.forEach(
                (which, rule) -> table.add(row(OmQuery.getDescriptor(), which.getNumber(), "Query", rule)));
        List<String> page = Files.readAllLines(PAGE);
        int start = Math.max(0, page.indexOf(table.get(0)));
        int end = start;
        while (end < page.size() && page.get(end).startsWith("|")) {
            end++;
        }
        assertThat(String.join("\n", page.subList(start, end))).isEqualTo(String.join("\n", table));
    }

    private static String row(Descriptor whole, int number, String suffix, CallRule rule) {
        String name = whole.findFieldByNumber(number).getMessageType().getName();
        return "| " + name.replaceFirst(suffix + "$", "") + " | " + rule.text() + " |";
    }
}
