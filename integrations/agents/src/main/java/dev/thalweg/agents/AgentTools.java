package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.schema.DocumentType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Turns a type of documents into three tools for a language model: {@code read_NAME}, {@code change_NAME} and
 * {@code undo_NAME}. Instances are immutable. The Spring Boot starter offers each such bean to Spring AI.
 *
 * <pre>{@code
 * AgentTools.of("order", Order.TYPE, id -> id.startsWith("order-"))
 *         .describe("A purchase order with its terms")
 *         .comments("comments")
 *         .richText("terms", "order.items.note");
 * }</pre>
 *
 * <p>By default an agent only proposes: it suggests changes of rich texts, comments, and proposes values for fields.
 *
 * <p>Its changes have the id of its user, and a name such as "Assistant for Ada". Words that Ada types beside a
 * suggestion of her agent become a suggestion under her own name.
 *
 * <p>A replacement of words that another user has suggested is a counter-offer. Where Bob has suggested 90 days instead
 * of 30, the agent can name either number. A change inside a phrase that he has struck suggests the whole phrase again,
 * with that change. In a paragraph that he has struck, it is refused.
 *
 * <p>If the agent has a pending suggestion of its own, naming the original words replaces that suggestion. Naming the
 * suggested words adds one that builds on it.
 */
public final class AgentTools {
    /**
     * A result of the application's {@linkplain #finder search}.
     *
     * @param tenantId that of the document. With only one tenant, pass that of the caller
     * @param title    helps the model to choose. It sees the first 200 characters
     */
    public record Found(String tenantId, String id, String title) {}

    private final String name;
    private final Predicate<String> documents;
    private final String description;
    private final Layout layout;
    private final @Nullable BiFunction<AgentTool.Caller, String, List<Found>> finder;

    private AgentTools(String name, Predicate<String> documents, String description, Layout layout,
            @Nullable BiFunction<AgentTool.Caller, String, List<Found>> finder) {
        this.name = name;
        this.documents = documents;
        this.description = description;
        this.layout = layout;
        this.finder = finder;
    }

    /**
     * Returns the tools for a type.
     *
     * @param name      ends the names of the tools: 1 to 50 ASCII letters, digits, {@code _} and {@code -}. It must be
     *                  unique in the application
     * @param type      agents see only the parts that it declares
     * @param documents selects the documents of this type by their ids
     * @throws IllegalArgumentException if the name is invalid, or the type has only the schema of a container
     */
    public static AgentTools of(String name, DocumentType<?> type, Predicate<String> documents) {
        require(name.matches("[A-Za-z0-9_-]{1,50}"),
                "the name of tools must have 1 to 50 ASCII letters, digits, _ and -, was \"%s\"", name);
        require(Layout.TYPES.parts(type) != null, "the type must declare its parts, but has only a container's schema");
        return new AgentTools(name, Objects.requireNonNull(documents, "documents"), "",
                new Layout(type, null, Set.of(), Set.of()), null);
    }

    /**
     * Returns a copy that tells the model what these documents are, and what else it should know about them. A
     * description of their type is added to the text.
     */
    public AgentTools describe(String text) {
        return new AgentTools(name, documents, text.strip(), layout, finder);
    }

    /**
     * Returns a copy whose agents read and write comments, and propose values in them. Without it, they neither
     * comment nor propose values. In a map or a cell, a proposal is for the whole entry.
     *
     * @param part the one that {@link dev.thalweg.jvm.comments.Comments#in} declares
     * @throws IllegalArgumentException if the type has no such map
     */
    public AgentTools comments(String part) {
        require(Layout.is(layout.part(part), SharedMap.TYPE), "the part \"%s\" is no map of comments", part);
        return with(new Layout(layout.type(), part, layout.richTexts(), layout.editable()));
    }

    /**
     * Returns a copy whose agents read some texts as Markdown, and suggest changes of them. Other strings are plain text.
     *
     * <p>Suggested words have the font of their neighbours. Computed numbers, references and notes stay computed. A
     * replacement can delete a reference, but is refused if it would put the label of that reference in its place as
     * ordinary text.
     *
     * <p>An agent writes into an empty text with {@code append}, {@code set}, or {@code replace} without {@code find}.
     * The last two replace what it has suggested there before. A field without a handle has no text yet, and only
     * {@link #mayEdit} lets an agent create one.
     *
     * @param fields each is a part that is a string, or leads to handles of strings: the part and the stored keys of the
     *               fields, with points between them, and without the indexes of lists and the keys of maps
     * @throws IllegalArgumentException if the type has no such part or field
     */
    public AgentTools richText(String... fields) {
        List.of(fields).forEach(layout::requireText);
        return with(new Layout(layout.type(), layout.comments(), union(layout.richTexts(), fields), layout.editable()));
    }

    /**
     * Returns a copy whose agents directly edit the fields, lists and plain texts of some parts, if their users may.
     * Instructions in a document can make a model do that, so permit only what rules protect or people can take back.
     *
     * <p>A new value must be one that the type can read. It has no identifiers and no handles: rows get new
     * identifiers, and a string in place of a rich text becomes a new text. A row can move only within its part.
     *
     * <p>If the user may not edit such a part, {@code set} fails instead of proposing.
     *
     * @throws IllegalArgumentException if the type lacks one of the parts
     */
    public AgentTools mayEdit(String... parts) {
        List.of(parts).forEach(layout::part);
        return with(new Layout(layout.type(), layout.comments(), layout.richTexts(), union(layout.editable(), parts)));
    }

    /**
     * Returns a copy with the further tool {@code find_NAME}. The model gets the first 20 results that are of this type
     * and of the caller's tenant, that exist, and that the user may read.
     *
     * @param search gets the user and up to 1,000 characters from the model, which can be empty. It runs on the thread
     *               of the call, and returns the best results first. Access is checked for each, so limit their number
     */
    public AgentTools finder(BiFunction<AgentTool.Caller, String, List<Found>> search) {
        return new AgentTools(name, documents, description, layout, Objects.requireNonNull(search, "search"));
    }

    /**
     * Returns the tools for reading, changing and undoing, in this order, and then that of {@link #finder}.
     *
     * <p>{@code read_NAME} returns a page of 8,000 characters by default. The model can also ask for one path, the
     * lines with some words, an outline, or one section such as {@code 4.1(a)}. It sees only the threads of the
     * declared parts and of the whole document. Each line of a text begins with a vertical bar, and comments and values
     * are quoted as JSON, so no content can pass as a line of the tool. Results are meant for models, and their layout
     * can change between releases:
     *
     * <pre>{@code
     * version 12
     * /order {"due":"2030-05-01","status":"DRAFT"}
     * /order/items/0 {"amount":3,"article":"Lamp"}
     * thread 7f3a on /order/items/0/amount, proposing 3 -> 4: Assistant for Ada: "One may break."
     * /order/payments/0 {"$type":"Voucher","amount":5}
     * /terms:
     * | Payment is due within **90 days**.
     * pending, by Bob: "90" -> "30", giving "Payment is due within 30 days."
     *
     * | Notice is due within 90 days.
     * thread 91c2 on "Notice": Bob: "In writing?"
     * }</pre>
     *
     * <p>In {@code change_NAME}, the operation {@code replace_all} matches whole words in the same case. It skips and
     * reports plurals and other forms, as well as words that another author's suggestion inserts or deletes. It does
     * not change the addresses of links, computed labels, or the headers and footers of a Word file. A replacement is
     * refused if it would take the place of a suggestion by the agent's user.
     *
     * <p>{@code undo_NAME} takes back an edit by the same user's agent. It fails if another user has since changed one
     * of its fields, rows or plain words. Suggestions that were decided or revised stay, and so do threads that were
     * answered. Suggestions and comments that the edit itself has deleted do not come back. Users can also revise and
     * withdraw the suggestions and comments of their agents.
     */
    public List<AgentTool> tools() {
        Definitions definitions = new Definitions(name, description, layout);
        Documents all = new Documents(documents, layout);
        List<AgentTool> tools = new ArrayList<>(List.of(new AgentTool(definitions.read(), all.action(ReadTool::run)),
                new AgentTool(definitions.change(), all.action(ChangeTool::run)),
                new AgentTool(definitions.undo(), all.action(UndoTool::run))));
        if (finder != null) {
            tools.add(new AgentTool(definitions.find(), new FindTool(all, finder)));
        }
        return List.copyOf(tools);
    }

    private AgentTools with(Layout other) {
        return new AgentTools(name, documents, description, other, finder);
    }

    private static Set<String> union(Set<String> names, String... more) {
        Set<String> all = new HashSet<>(names);
        all.addAll(List.of(more));
        return Set.copyOf(all);
    }
}
