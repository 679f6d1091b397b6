package dev.thalweg.richtext.word.internal.ooxml;

import dev.thalweg.richtext.RichTextFormat.Omission;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects what is left out of a file, each thing once. */
public final class Omissions {
    private final Set<Omission> all = new LinkedHashSet<>();
    private long length;

    public Omissions() {}

    public Omissions(List<Omission> first) {
        first.forEach(each -> add(each.kind(), each.content()));
    }

    public void add(String kind, String content) {
        length += kind.length() + content.length();
        Limit.OMISSIONS.check(length);
        all.add(new Omission(kind, content));
    }

    public void addUnlessBlank(String kind, String content) {
        if (!content.isBlank()) {
            add(kind, content);
        }
    }

    public List<Omission> list() {
        return List.copyOf(all);
    }
}
