package dev.thalweg.richtext.word;

import dev.thalweg.richtext.RichTextFormat.Omission;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects what is left out of a file, each thing once. */
final class Omissions {
    private final Set<Omission> all = new LinkedHashSet<>();
    private long length;

    Omissions() {}

    Omissions(List<Omission> first) {
        first.forEach(each -> add(each.kind(), each.content()));
    }

    void add(String kind, String content) {
        length += kind.length() + content.length();
        Limit.OMISSIONS.check(length);
        all.add(new Omission(kind, content));
    }

    void addUnlessBlank(String kind, String content) {
        if (!content.isBlank()) {
            add(kind, content);
        }
    }

    List<Omission> list() {
        return List.copyOf(all);
    }
}
