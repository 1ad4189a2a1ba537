package io.ozone.server.console;

import io.ozone.server.console.ConsoleTable.Cell;
import io.ozone.server.console.ConsoleTable.Tone;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The console's front page: one document without scripts and without content from other hosts. */
final class FrontPage {
    private static final String STYLE = """
            :root{color-scheme:light dark;--back:#f5f6f8;--card:#fff;--text:#1c2430;--quiet:#5d6878;--line:#e1e5ea;
            --link:#0b5cad;--good:#11703c;--good-back:#def3e5;--warn:#8a5200;--warn-back:#fdeecb;--bad:#b01d1d;--bad-back:#fde0de}
            @media (prefers-color-scheme:dark){:root{--back:#12161c;--card:#1b2129;--text:#e3e8ee;--quiet:#97a3b3;--line:#2c3541;
            --link:#7db8f5;--good:#7fdca2;--good-back:#17382a;--warn:#f3c56b;--warn-back:#41321a;--bad:#ff9d94;--bad-back:#482020}}
            *{box-sizing:border-box}
            body{font:15px/1.45 system-ui,sans-serif;margin:0;background:var(--back);color:var(--text)}
            main{max-width:76rem;margin:auto;padding:1.25rem 1rem 3rem}
            header{display:flex;flex-wrap:wrap;gap:.4rem .9rem;align-items:center;margin-bottom:.3rem}
            h1{font-size:1.5rem;margin:0}h2{font-size:1.05rem;margin:1.8rem 0 .6rem}
            a{color:var(--link);text-decoration:none}a:hover{text-decoration:underline}
            nav{display:flex;flex-wrap:wrap;gap:.2rem 1.1rem;color:var(--quiet)}
            .mark{border-radius:1rem;padding:.1rem .65rem;font-size:.85rem;font-weight:600;white-space:nowrap}
            header .mark{white-space:normal}
            .open{display:inline-block;padding:.6rem 1.2rem;border-radius:.5rem;background:var(--link);color:var(--card);font-weight:600}
            .good{color:var(--good);background:var(--good-back)}.warning{color:var(--warn);background:var(--warn-back)}
            .bad{color:var(--bad);background:var(--bad-back)}
            dl{display:grid;grid-template-columns:repeat(auto-fit,minmax(12.5rem,1fr));gap:.7rem;margin:1.2rem 0 0}
            dl div{background:var(--card);border:1px solid var(--line);border-radius:.5rem;padding:.55rem .8rem;min-width:0}
            dt{color:var(--quiet);font-size:.82rem}dd{margin:.1rem 0 0;font-weight:600;overflow-wrap:anywhere;white-space:pre-line}
            .table{background:var(--card);border:1px solid var(--line);border-radius:.5rem;overflow-x:auto}
            table{border-collapse:collapse;width:100%;font-variant-numeric:tabular-nums}
            th,td{text-align:left;padding:.45rem .8rem;border-top:1px solid var(--line);vertical-align:top}
            td{overflow-wrap:break-word}
            thead th{border-top:0;color:var(--quiet);font-weight:500;font-size:.85rem;white-space:nowrap}
            .quiet{color:var(--quiet);margin:.5rem 0 0}code{font-size:.92em}
            @media (max-width:44rem){thead{display:none}tbody,tr,td{display:block}tr{border-top:1px solid var(--line);padding:.45rem 0}
            tr:first-child{border-top:0}td{border:0;padding:.12rem .8rem;display:flex;gap:.8rem;justify-content:space-between;text-align:right}
            td::before{content:attr(data-label);color:var(--quiet);white-space:nowrap}
            dl{grid-template-columns:repeat(auto-fit,minmax(9.5rem,1fr))}}
            """;

    private final StringBuilder page = new StringBuilder(8 << 10);

    private final boolean secure;

    private FrontPage(boolean secure) {
        this.secure = secure;
    }

    /**
     * @param obstacle why the daemon can't serve; empty = it is ready
     * @param others host:port of other daemons' consoles, by the daemon's name
     * @param applications the label of each web application, by its path
     * @param secure whether consoles serve only HTTPS
     */
    static ConsoleResponse of(
            String title,
            Optional<String> obstacle,
            Map<String, String> facts,
            List<ConsoleTable> tables,
            Map<String, String> others,
            Set<String> paths,
            Map<String, String> applications,
            boolean secure) {
        FrontPage front = new FrontPage(secure);
        front.head(title, obstacle, others);
        applications.forEach(front::application);
        front.facts(facts);
        tables.forEach(front::table);
        front.tools(paths);
        return ConsoleResponse.html(front.page.append("</main></body></html>\n").toString());
    }

    private void head(String title, Optional<String> obstacle, Map<String, String> others) {
        page.append("<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\">")
                .append("<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">")
                .append("<link rel=\"icon\" href=\"data:,\"><title>")
                .append(escape(title))
                .append("</title><style>\n")
                .append(STYLE)
                .append("</style></head><body><main><header><h1>")
                .append(escape(title))
                .append("</h1>");
        mark(obstacle.orElse("ready"), obstacle.isPresent() ? Tone.WARNING : Tone.GOOD);
        page.append("</header>");
        if (!others.isEmpty()) {
            page.append("<nav>Consoles:");
            others.forEach((name, console) -> page.append(' ').append(link(name, console)));
            page.append("</nav>");
        }
    }

    private void application(String path, String label) {
        page.append("<p><a class=\"open\" href=\"")
                .append(escape(path))
                .append("/\">")
                .append(escape(label))
                .append("</a></p>");
    }

    private void facts(Map<String, String> facts) {
        page.append("<dl>");
        facts.forEach((name, value) -> page.append("<div><dt>")
                .append(escape(name))
                .append("</dt><dd>")
                .append(escape(value))
                .append("</dd></div>"));
        page.append("</dl>");
    }

    private void table(ConsoleTable table) {
        int all = table.rows().size() + table.hidden();
        page.append("<section><h2>").append(escape(table.title())).append("</h2>");
        if (all == 0) {
            page.append("<p class=\"quiet\">").append(escape(table.emptyText())).append("</p></section>");
            return;
        }
        page.append("<div class=\"table\"><table><thead><tr>");
        table.columns()
                .forEach(column -> page.append("<th>").append(escape(column)).append("</th>"));
        page.append("</tr></thead><tbody>");
        for (List<Cell> row : table.rows()) {
            page.append("<tr>");
            for (int i = 0; i < row.size(); i++) {
                page.append("<td data-label=\"")
                        .append(escape(table.columns().get(i)))
                        .append("\">");
                cell(row.get(i));
                page.append("</td>");
            }
            page.append("</tr>");
        }
        page.append("</tbody></table></div>");
        if (table.hidden() > 0) {
            page.append("<p class=\"quiet\">The first %d of %d."
                    .formatted(table.rows().size(), all));
            if (!table.allRowsCommand().isEmpty()) {
                page.append(" All of them: <code>")
                        .append(escape(table.allRowsCommand()))
                        .append("</code>");
            }
            page.append("</p>");
        }
        page.append("</section>");
    }

    private void cell(Cell cell) {
        if (cell.tone() != Tone.PLAIN) {
            mark(cell.text(), cell.tone());
        } else if (!cell.console().isEmpty()) {
            page.append(link(cell.text(), cell.console()));
        } else {
            page.append("<span>").append(escape(cell.text())).append("</span>");
        }
    }

    private void mark(String text, Tone tone) {
        page.append("<span class=\"mark ")
                .append(tone.name().toLowerCase(Locale.ROOT))
                .append("\">")
                .append(escape(text))
                .append("</span>");
    }

    private void tools(Set<String> paths) {
        page.append("<h2>More of this daemon</h2><nav>");
        paths.stream()
                .filter(path -> !path.equals("/"))
                .forEach(path -> page.append("<a href=\"")
                        .append(escape(path))
                        .append("\">")
                        .append(escape(path))
                        .append("</a>"));
        page.append("</nav>");
    }

    private String link(String text, String console) {
        return "<a href=\"" + escape(OtherConsoles.url(console, secure)) + "\">" + escape(text) + "</a>";
    }

    static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
