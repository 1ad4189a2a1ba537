package io.ozone.server.console;

import java.util.ArrayList;
import java.util.List;

/**
 * A table on a console's front page. It shows up to {@link #MAX_ROWS} rows and counts the rest, so that the page
 * stays small in a large cluster. Callers add the most important rows first.
 */
public final class ConsoleTable {
    public static final int MAX_ROWS = 200;

    /** Colour of a cell. */
    public enum Tone {
        PLAIN,
        GOOD,
        WARNING,
        BAD
    }

    /**
     * @param text unescaped; the page escapes it
     * @param console host:port of the console that the text links to; empty = no link
     */
    public record Cell(String text, Tone tone, String console) {}

    private final String title;
    private final List<String> columns;
    private final List<List<Cell>> rows = new ArrayList<>();
    private String allRowsCommand = "";
    private String emptyText = "None.";
    private int hidden;

    public ConsoleTable(String title, String... columns) {
        this.title = title;
        this.columns = List.of(columns);
    }

    public static Cell text(Object value) {
        return new Cell(String.valueOf(value), Tone.PLAIN, "");
    }

    public static Cell marked(Object value, Tone tone) {
        return new Cell(String.valueOf(value), tone, "");
    }

    public static Cell link(Object value, String console) {
        return new Cell(String.valueOf(value), Tone.PLAIN, console);
    }

    public ConsoleTable row(Cell... cells) {
        if (rows.size() < MAX_ROWS) {
            rows.add(List.of(cells));
        } else {
            hidden++;
        }
        return this;
    }

    /** @param command shell command that lists all rows; shown when the table is cut */
    public ConsoleTable moreWith(String command) {
        allRowsCommand = command;
        return this;
    }

    /** @param sentence shown when the table has no rows */
    public ConsoleTable whenEmpty(String sentence) {
        emptyText = sentence;
        return this;
    }

    String title() {
        return title;
    }

    List<String> columns() {
        return columns;
    }

    List<List<Cell>> rows() {
        return rows;
    }

    int hidden() {
        return hidden;
    }

    String emptyText() {
        return emptyText;
    }

    String allRowsCommand() {
        return allRowsCommand;
    }
}
