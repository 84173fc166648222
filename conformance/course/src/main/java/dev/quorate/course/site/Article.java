package dev.quorate.course.site;

import java.util.List;

/**
 * The content of a page, without the navigation around it.
 *
 * @param title plain text
 * @param html the content, with its first heading
 * @param sections the headings of the second level
 */
record Article(String title, String html, List<Section> sections) {
    /** A heading as plain text, and its anchor. */
    record Section(String title, String id) {}
}
