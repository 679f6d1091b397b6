package org.example.pages;

import dev.thalweg.jvm.EditOutcome;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.RecordCodecs;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.web.dom.El;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.teavm.jso.dom.html.HTMLDocument;

/** The README's order with a store and presence. Its size has a limit. */
public final class OrderPage {
    public record Order(String article, int amount) {}

    record Focus(String field) {}

    public static final DocumentType<TypedTree<Order>> TYPE = DocumentType
            .of(parts -> parts.tree("order", TreeTypes.of("shop", Order.class)));

    private OrderPage() {}

    /** The arguments are the service, the document and the user. */
    public static void main(String[] arguments) {
        var client = ThalwegClient.at(arguments[0], new InsecureTokenProvider(Mistakes.KEY, arguments[2]));
        var order = client.open(arguments[1], TYPE, Path.of("orders"), tree -> tree.initialize(new Order("Sand", 1)))
                .join();
        var focus = order.presence("focus", RecordCodecs.of(Focus.class));

        El article = El.of("input", "article");
        El amount = El.of("output", "amount");
        El others = El.of("p", "others");
        El status = El.of("p", "status");
        Consumer<Integer> add = more -> {
            var _ = order.submit(tree -> tree.root().update(old -> new Order(old.article(), old.amount() + more)))
                    .thenAccept(outcome -> status
                            .text(outcome instanceof EditOutcome.Returned returned ? returned.reason() : "Saved"));
        };
        article.on("input", () -> order.edit(tree -> tree.root().set("article", article.value())));
        article.on("focus", () -> focus.set(new Focus("article")));
        Consumer<TypedTree<Order>> show = tree -> {
            article.value(tree.root().value().article());
            amount.text("" + tree.root().value().amount());
        };
        var _ = order.subscribe(show);
        order.edit(show);
        var _ = focus.subscribe(all -> others.only(all.stream()
                .map(other -> El.of("span", "").text(other.name() + " is in " + other.value().field())).toList()));
        El.existing(HTMLDocument.current().getBody()).add(article, amount, El.button("+1", () -> add.accept(1)),
                El.button("+500", () -> add.accept(500)), El.button("Undo", order::undo), others, status);
    }
}
