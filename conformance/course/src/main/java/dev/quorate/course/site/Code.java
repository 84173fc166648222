package dev.quorate.course.site;

import dev.quorate.checker.verdict.Escaped;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sets code as HTML, with colours. The style sheet fits it to the page, from the lengths that this class gives. */
final class Code {
    /** The classes of the groups of a language's pattern. */
    private static final List<String> KINDS = List.of("comment", "string", "keyword");

    private static final Map<String, Pattern> LANGUAGES = Map.of(
            "tla",
            language(
                    "\\\\\\*.*|\\(\\*(?s:.*?)\\*\\)",
                    "LET|IN|IF|THEN|ELSE|CASE|OTHER|EXCEPT|UNCHANGED|DOMAIN|CHOOSE|SUBSET|UNION|TRUE|FALSE|ENABLED"
                            + "|MODULE|EXTENDS|INSTANCE|WITH|CONSTANTS?|VARIABLES?|ASSUME|THEOREM|RECURSIVE"),
            "java",
            language(
                    "//.*|/\\*(?s:.*?)\\*/",
                    "private|public|static|final|return|if|else|for|while|new|instanceof|switch|case|default|boolean"
                            + "|int|long|void|true|false|var|continue|break|package|import|class|record|interface"
                            + "|enum|sealed|implements|extends|throw|this|yield|when"));

    /** Our launcher, and what a reader types in the chapter on ZooKeeper and etcd. */
    private static final String COMMAND = "\\./quorate|etcdctl|kill|zkCli\\.sh|create|ls|get|delete|close|connect";

    /** In other blocks, commands stand out from their output. */
    private static final Pattern TERMINAL =
            Pattern.compile("(?m)((?<= )# .*)|((?!))|(^(?:" + COMMAND + ")\\b(?:(?! # ).)*)");

    /** A drawing up to this many columns wide shrinks to fit a phone, because wrapped lines would spoil it. */
    private static final int MAX_DRAWING = 72;

    private Code() {}

    private static Pattern language(String comment, String keywords) {
        return Pattern.compile("(" + comment + ")|(\"(?:[^\"\\\\\\n]|\\\\.)*+\")|\\b(" + keywords + ")\\b");
    }

    /** A block of code. Each line is an element, so that it wraps below its own indentation. */
    static String block(String language, String code) {
        String text = code.stripTrailing().stripIndent();
        int columns = text.lines().mapToInt(String::length).max().orElse(1);
        boolean isDrawing =
                !LANGUAGES.containsKey(language) && columns <= MAX_DRAWING && text.matches("(?s).*(---|-->|\\|  ).*");
        StringBuilder html = new StringBuilder("<div class=\"code%s\"><pre style=\"--columns:%s\"><code>"
                .formatted(isDrawing ? " drawing" : "", columns));
        coloured(text, LANGUAGES.getOrDefault(language, TERMINAL)).lines().forEach(line -> {
            int indent = line.length() - line.stripLeading().length();
            html.append(indent == 0 ? "<span>" : "<span style=\"--indent:" + indent + "\">");
            // A phone would otherwise break a long call in the middle of a name.
            html.append(line.replaceAll("(?<=\\w\\()(?=\\w{7})", "<wbr>")).append("\n</span>");
        });
        return html.append("</code></pre></div>\n").toString();
    }

    private static String coloured(String text, Pattern tokens) {
        StringBuilder html = new StringBuilder();
        Matcher token = tokens.matcher(text);
        int end = 0;
        while (token.find()) {
            int group = 1;
            while (token.group(group) == null) {
                group++;
            }
            html.append(Escaped.html(text.substring(end, token.start())));
            // A comment may have several lines.
            html.append(Escaped.html(token.group())
                    .replaceAll("\\S.*", "<i class=\"" + KINDS.get(group - 1) + "\">$0</i>"));
            end = token.end();
        }
        return html.append(Escaped.html(text.substring(end))).toString();
    }
}
